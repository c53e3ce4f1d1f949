/** Changes and lists the overrides, pauses and usage of concurrency keys. */

import { invalidArgument } from '../../../core/errors.ts'
import { BlockerCode } from '../../../lua/key-map/codes.ts'
import {
  KEY_WAITING_MAX,
  type KeyBlocker,
  type KeyChange,
  type KeyOverride,
  type KeyUsage,
  mayUnblock,
  type Reply,
  type Request,
} from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import type { ControlContext } from '../jobs/control.ts'
import { decodeLetter, listOf, numberOf, optionalNumber, textOf } from '../reply.ts'
import { chunksOf, type RedisSession } from '../session.ts'
import { parseNumbers, parsePauseNote, pauseArguments, rateArgument, settingArgument, toRateLimit } from './settings.ts'

const CHANGES_PER_CALL = 100
/** Counting the jobs of a key takes up to two binary searches. */
const KEYS_PER_CALL = 25

export async function changeKeys(
  { session, registry, onReady }: ControlContext,
  { queue, changes }: Request<'key.change'>,
): Promise<Reply<'key.change'>> {
  await registry.register(queue)
  for (const chunk of chunksOf(changes, CHANGES_PER_CALL, () => 0))
    await session.run('key_change', queue, chunk.flatMap(changeArguments))
  if (changes.some(mayUnblock)) onReady(queue)
  return {}
}

const changeArguments = (change: KeyChange): readonly string[] => [
  change.key,
  settingArgument(change.maxInFlight, String),
  rateArgument(change.rate),
  settingArgument(change.weight, String),
  ...pauseArguments(change),
]

export async function listKeys(session: RedisSession, request: Request<'key.list'>): Promise<Reply<'key.list'>> {
  const { queue, keys: requestedKeys, limit } = request
  await session.detectTopic(queue)
  if (request.onlyPaused === true) {
    const [next, paused] = listOf(await session.run('key_paused', queue, [limit, checkedCursor(request.cursor)]))
    const usage = await listKeys(session, { queue, keys: listOf(paused).map(textOf), limit, cursor: null })
    return { ...usage, cursor: textOf(next) || null }
  }
  const keys: KeyUsage[] = []
  let isPartial = false
  let startable = 0
  const readPage = async (count: number, after: string, names: readonly string[]): Promise<string> => {
    const reply = await session.run('key_list', queue, [count, after, KEY_WAITING_MAX, ...names])
    const [next, partial, now, rows] = listOf(reply)
    keys.push(...listOf(rows).map((row) => parseKeyUsage(listOf(row), numberOf(now))))
    for (const row of listOf(rows)) startable += numberOf(listOf(row).at(-1))
    isPartial ||= numberOf(partial) === 1
    return textOf(next)
  }
  if (requestedKeys !== null) {
    for (const names of chunksOf(requestedKeys, KEYS_PER_CALL, () => 0)) await readPage(0, '', names)
    return { keys, cursor: null, isPartial }
  }
  let cursor = checkedCursor(request.cursor)
  do cursor = await readPage(Math.min(limit - keys.length, KEYS_PER_CALL), cursor, [])
  while (cursor !== '' && keys.length < limit)
  const page = { keys, cursor: cursor === '' ? null : cursor, isPartial }
  if (!request.withDemand) return page
  const [keyless] = (await listKeys(session, { queue, keys: [''], limit: 1, cursor: null })).keys
  return {
    ...page,
    demand: { startable, keyless: keyless?.waiting ?? 0, keylessReadyMs: keyless?.oldestReadyMs ?? null },
  }
}

function checkedCursor(cursor: string | null): string {
  // A cursor is the first half of a key's SHA-1 digest.
  if (cursor === null || /^[0-9a-f]{20}$/.test(cursor)) return cursor ?? ''
  throw invalidArgument('cursor', 'expected the cursor of the previous page', { outcome: 'refused' })
}

const BLOCKERS: Readonly<Record<string, KeyBlocker>> = {
  [BlockerCode.PAUSED]: 'paused',
  [BlockerCode.MAX_IN_FLIGHT]: 'maxInFlight',
  [BlockerCode.RATE]: 'rate',
}

function parseKeyUsage(row: readonly RedisReply[], now: number): KeyUsage {
  const [key, waiting, running, readyAt, blocker, blockedUntil, override, pausedSince, note] = row
  const [oldest, until, since] = [optionalNumber(readyAt), optionalNumber(blockedUntil), optionalNumber(pausedSince)]
  return {
    key: textOf(key),
    waiting: numberOf(waiting),
    running: numberOf(running),
    oldestReadyMs: oldest === null ? null : Math.max(0, now - oldest),
    blockedBy: textOf(blocker) === '' ? null : decodeLetter(BLOCKERS, textOf(blocker)),
    blockedForMs: until === null ? null : until - now,
    pause: since === null ? null : { ...parsePauseNote(textOf(note)), since, ...(until !== null && { until }) },
    override: parseOverride(textOf(override)),
  }
}

export function parseOverride(text: string): KeyOverride | null {
  if (text.trim() === '') return null
  const [maxInFlight = null, limit, perMs, burst, weight = null] = parseNumbers(text)
  return { maxInFlight, rate: toRateLimit([limit, perMs, burst]), weight }
}
