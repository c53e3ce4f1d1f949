/** Schedules that fire as fast as possible, for races between several connections to one store. */
import { randomBytes } from 'node:crypto'
import type { Backend } from '#dist/src/backends/backend.js'
import type { ScheduleChange, ScheduleOutcome, StoredSchedule } from '#dist/src/backends/protocol/index.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { definition } from './protocol.ts'

export async function changeSchedules(
  raw: Backend,
  ...changes: readonly ScheduleChange[]
): Promise<readonly ScheduleOutcome[]> {
  return (await raw.call('schedule.change', { changes })).outcomes
}

/** The job of a tick. Every process derives the same id. */
export const jobOf = (schedule: string, tick: number, overrides: Partial<JobDefinition> = {}): JobDefinition =>
  definition({ id: `${overrides.queue ?? 'default'}/${schedule}-${tick}`, ...overrides })

const recordOf = (ticksLeft: number) => ({
  revision: randomBytes(9).toString('hex'),
  checkAt: ticksLeft > 0 ? 1 : null,
  body: String(ticksLeft),
})

/** Creates schedules that have `ticks` due ticks each. */
export const addDue = (raw: Backend, ids: readonly string[], ticks: number): Promise<readonly ScheduleOutcome[]> =>
  changeSchedules(raw, ...ids.map((id) => ({ id, from: null, to: recordOf(ticks) })))

/** Fires due ticks until none is left, and returns how many this caller fired. `isBackwards` reverses the order. */
export async function fireAll(raw: Backend, jobFor = jobOf, isBackwards = false): Promise<number> {
  const fire = ({ id, revision: from, body }: StoredSchedule): ScheduleChange => {
    const ticksLeft = Number(body)
    return { id, from, to: recordOf(ticksLeft - 1), jobs: [jobFor(id, ticksLeft)] }
  }
  let fired = 0
  for (;;) {
    const { schedules } = await raw.call('schedule.list', { due: true, after: null, limit: 100 })
    if (schedules.length === 0) return fired
    const changes = schedules.map(fire)
    const outcomes = await changeSchedules(raw, ...(isBackwards ? changes.reverse() : changes))
    fired += outcomes.filter((outcome) => outcome === 'applied').length
  }
}
