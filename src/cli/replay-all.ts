/**
 * Replays all dead letters that match a filter. It uses the dashboard's bulk operation API, so another process can
 * continue the operation if this one exits, and repeating the command never replays a job twice.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { type Holdfast, HoldfastError, type ListOptions } from '../index.ts'
import type { CommandContext } from './command.ts'
import { userName } from './user-name.ts'

export interface Replayed {
  readonly operation: string
  readonly replayed: number
  /** Jobs that were already replayed, or that changed in the meantime. */
  readonly skipped: number
  readonly failed: number
}

/** The progress of a bulk operation, as returned by the dashboard API. */
interface OperationStatus {
  readonly id: string
  readonly state: 'waiting' | 'running' | 'done' | 'stopped' | 'failed'
  readonly done: number
  readonly skipped: number
  readonly failed: number
  readonly total: number | null
  readonly message: string | null
}

const ORIGIN = 'http://localhost'
const POLL_MS = 100

export async function replayAll(
  { bar }: CommandContext,
  store: Holdfast,
  { metadata: meta, since, until, ...filter }: ListOptions,
  options: { readonly overMs: number; readonly children: boolean },
): Promise<Replayed> {
  const callApi = apiClient(store)
  const { nowMs } = await callApi<{ nowMs: number }>('session')
  const times = {
    ...(since !== undefined && { since: epochOf(since) }),
    ...(until !== undefined && { until: epochOf(until) }),
  }
  const operation = {
    action: 'replay',
    filter: { ...filter, ...times, states: ['dlq'], ...(meta && { meta }) },
    ...options,
  }
  // Add 1 ms to include jobs that were dead-lettered in the current millisecond.
  let status = await callApi<OperationStatus>('operations', { ...operation, asOf: nowMs + 1, requestId: randomUUID() })
  while (status.state === 'waiting' || status.state === 'running') {
    bar.update({ done: status.done + status.skipped + status.failed, total: status.total, note: 'dead letters' })
    await pause(POLL_MS)
    status = await callApi<OperationStatus>(`operations/${encodeURIComponent(status.id)}`)
  }
  bar.clear()
  if (status.state !== 'done')
    throw new HoldfastError(
      'INVALID_STATE',
      `${status.message ?? 'the operation was stopped'}; ${status.done} jobs were replayed, and running the command again skips them`,
    )
  return { operation: status.id, replayed: status.done, skipped: status.skipped, failed: status.failed }
}

const epochOf = (instant: NonNullable<ListOptions['since']>): number =>
  typeof instant === 'string' ? Date.parse(instant) : Number(instant)

function apiClient(store: Holdfast) {
  const name = userName()
  const handler = store.dashboard({ authorize: () => ({ can: 'all', ...(name !== undefined && { name }) }) })
  return async <T>(path: string, body?: object): Promise<T> => {
    const headers = { 'content-type': 'application/json', 'x-holdfast': '1', origin: ORIGIN }
    const request = body === undefined ? {} : { method: 'POST', headers, body: JSON.stringify(body) }
    const response = await handler(new Request(`${ORIGIN}/api/${path}`, request))
    const json: unknown = await response.json()
    if (response.ok) return json as T
    const { code, message, details } = (json as { readonly error: HoldfastError }).error
    throw new HoldfastError(code, message, { details })
  }
}
