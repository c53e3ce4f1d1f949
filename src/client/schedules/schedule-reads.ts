/** Reads schedules page by page, without the hidden records of `syncSchedules()`. */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { ScheduleQuery, StoredSchedule } from '../../backends/protocol/index.ts'
import { LIMITS, parseInteger, parseText } from '../../core/options/config.ts'
import { readRecord, type Schedule } from '../../rules/schedules/schedule.ts'
import type { ScheduleRange } from '../../rules/schedules/schedule-info.ts'

const PAGE_SIZE = 500

export interface NamedSchedule {
  readonly id: string
  readonly schedule: Schedule
}

function parseVisible(stored: StoredSchedule): readonly NamedSchedule[] {
  const schedule = readRecord(stored)
  return schedule.progress.sync === undefined ? [{ id: stored.id, schedule }] : []
}

const ask = async (backend: BackendActor, query: Partial<ScheduleQuery>): Promise<readonly StoredSchedule[]> =>
  (await backend.ask('schedule.list', { due: false, after: null, limit: PAGE_SIZE, ...query })).schedules

export const readSchedules = async (
  backend: BackendActor,
  query: Partial<ScheduleQuery>,
): Promise<readonly NamedSchedule[]> => (await ask(backend, query)).flatMap(parseVisible)

const parseBound = (value: unknown, field: string): string =>
  value === undefined || value === null || value === '' ? '' : parseText(value, field, LIMITS.nameChars)

/** Yields schedules in id order. Only those that pass `isIncluded` count towards the limit. */
export async function* eachSchedule(
  backend: BackendActor,
  range: ScheduleRange,
  isIncluded: (schedule: Schedule) => boolean = () => true,
): AsyncGenerator<NamedSchedule> {
  let remaining = range.limit === undefined ? Infinity : parseInteger(range.limit, 'limit', 1, Number.MAX_SAFE_INTEGER)
  const prefix = parseBound(range.prefix, 'prefix')
  for await (const page of pagesFrom(backend, prefix, parseBound(range.after, 'after'), remaining))
    for (const stored of page) {
      // Stores order ids by their bytes, so the ids with one prefix are adjacent.
      if (!stored.id.startsWith(prefix)) return
      const [named] = parseVisible(stored)
      if (named === undefined || !isIncluded(named.schedule)) continue
      yield named
      remaining -= 1
      if (remaining === 0) return
    }
}

async function* pagesFrom(
  backend: BackendActor,
  prefix: string,
  start: string,
  wanted: number,
): AsyncGenerator<readonly StoredSchedule[]> {
  // A page starts after an id, so it would omit the id that equals the prefix.
  if (start < prefix) yield await ask(backend, { ids: [prefix] })
  let after: string | undefined = start < prefix ? prefix : start
  // A prefix often has few schedules, so its first page is small.
  for (let limit = Math.min(wanted, prefix === '' ? PAGE_SIZE : 100); after !== undefined; limit = PAGE_SIZE) {
    const page: readonly StoredSchedule[] = await ask(backend, { after: after || null, limit })
    yield page
    after = page[limit - 1]?.id
  }
}
