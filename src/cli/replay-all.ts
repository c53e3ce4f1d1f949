/**
 * Replays all dead letters that a filter means, as the button of the dashboard does: by its data API, so that another process goes on when this one
 * ends, and whoever does it again replays none a second time.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { type Holdfast, HoldfastError, type ListOptions } from '../index.ts'
import type { CommandContext } from './command.ts'
import { userName } from './user-name.ts'

export interface Replayed {
  readonly operation: string
  readonly replayed: number
  /** Replayed before, or changed in the meantime. */
  readonly skipped: number
  readonly failed: number
}

/** Of an operation, as the data API tells it. */
interface Standing {
  readonly id: string
  readonly state: 'waiting' | 'running' | 'done' | 'stopped' | 'failed'
  readonly done: number
  readonly skipped: number
  readonly failed: number
  readonly total: number | null
  readonly message: string | null
}

const ORIGIN = 'http://localhost'
const LOOK_MS = 100

export async function replayAll(
  { bar }: CommandContext,
  store: Holdfast,
  { metadata: meta, since, until, ...filter }: ListOptions,
  options: { readonly overMs: number; readonly children: boolean },
): Promise<Replayed> {
  const ask = asking(store)
  const { nowMs } = await ask<{ nowMs: number }>('session')
  const times = {
    ...(since !== undefined && { since: epochOf(since) }),
    ...(until !== undefined && { until: epochOf(until) }),
  }
  const wish = { action: 'replay', filter: { ...filter, ...times, states: ['dlq'], ...(meta && { meta }) }, ...options }
  // What died in this very moment was seen too.
  let now = await ask<Standing>('operations', { ...wish, asOf: nowMs + 1, requestId: randomUUID() })
  while (now.state === 'waiting' || now.state === 'running') {
    bar.update({ done: now.done + now.skipped + now.failed, total: now.total, note: 'dead letters' })
    await pause(LOOK_MS)
    now = await ask<Standing>(`operations/${encodeURIComponent(now.id)}`)
  }
  bar.clear()
  if (now.state !== 'done')
    throw new HoldfastError(
      'INVALID_STATE',
      `${now.message ?? 'somebody stopped it'}; ${now.done} were replayed, and the same again does none of them twice`,
    )
  return { operation: now.id, replayed: now.done, skipped: now.skipped, failed: now.failed }
}

const epochOf = (instant: NonNullable<ListOptions['since']>): number =>
  typeof instant === 'string' ? Date.parse(instant) : Number(instant)

function asking(store: Holdfast) {
  const name = userName()
  const answer = store.dashboard({ authorize: () => ({ can: 'all', ...(name !== undefined && { name }) }) })
  return async <T>(path: string, body?: object): Promise<T> => {
    const headers = { 'content-type': 'application/json', 'x-holdfast': '1', origin: ORIGIN }
    const request = body === undefined ? {} : { method: 'POST', headers, body: JSON.stringify(body) }
    const response = await answer(new Request(`${ORIGIN}/api/${path}`, request))
    const said: unknown = await response.json()
    if (response.ok) return said as T
    const { code, message, details } = (said as { readonly error: HoldfastError }).error
    throw new HoldfastError(code, message, { details })
  }
}
