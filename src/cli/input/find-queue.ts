/** Says what is odd about a queue that somebody typed: it is not there, or only in other letters. Every command that takes a queue asks here. */

import { nearest } from '../../core/options/nearest.ts'
import type { Holdfast } from '../../index.ts'
import type { CommandContext } from '../command.ts'
import { UsageError } from './arguments.ts'

/** The names of all queues that the store knows of; null: this is one of them. */
async function othersThan(store: Holdfast, queue: string): Promise<readonly string[] | null> {
  // One job is found faster than all queues are counted. It also checks the name.
  const { jobs } = await store.list({ queue, limit: 1 })
  if (jobs.length > 0) return null
  const [queues, policies, workers] = await Promise.all([store.queues(), store.policies(), store.workers()])
  const names = [...queues, ...policies].map((each) => each.queue).concat(workers.flatMap((worker) => worker.queues))
  return names.includes(queue) ? null : names
}

const twinOf = (queue: string, names: readonly string[]): string | undefined =>
  names.find((name) => name.toLowerCase() === queue.toLowerCase())

/** One of a series, such as `mail-2` beside `mail-1`, is no slip. */
const isOfSeries = (queue: string, name: string): boolean => queue.replace(/\d+/g, '0') === name.replace(/\d+/g, '0')

/**
 * The queue, which need not be there yet: limits and pauses may be set before its first job. One that differs from another in nothing but
 * capitals is a slip; for a command that has `--create` also one that is near to another, unless that flag says that it is not.
 */
export async function findQueue(
  { flags, warn }: CommandContext,
  store: Holdfast,
  typed: string,
  { hasCreate = false } = {},
): Promise<string> {
  const queue = typed.trim()
  const others = flags.create === true ? null : await othersThan(store, queue)
  if (others === null) return queue
  const twin = twinOf(queue, others)
  const near = twin ?? nearest(queue, others)
  if (twin !== undefined || (hasCreate && near !== null && !isOfSeries(queue, near))) {
    const advice = hasCreate ? ' --create takes it as it is' : ''
    throw new UsageError(`there is no queue ${queue}; did you mean ${near}?${advice}`)
  }
  const hint = near === null ? await scheduleHint(store, queue) : `; did you mean ${near}?`
  warn(`queue ${queue} has no jobs, limits or workers yet${hint}`)
  return queue
}

/** `pause nightly` stops a queue, also where `nightly` is only a schedule. */
async function scheduleHint(store: Holdfast, name: string): Promise<string> {
  if (!store.capabilities.schedules) return ''
  const isSchedule = (await store.schedules({ next: 0 })).some(({ id }) => id === name)
  return isSchedule ? `; for the schedule ${name} there is holdfast schedule` : ''
}

/** For commands that store a job, which is how queues begin. What is wrong with the name they say themselves. */
export async function warnOfTwin({ warn }: CommandContext, store: Holdfast, queue: string | undefined): Promise<void> {
  const others = queue === undefined ? null : await othersThan(store, queue).catch(() => null)
  const twin = twinOf(queue ?? '', others ?? [])
  if (twin !== undefined) warn(`queue ${queue} is new; did you mean ${twin}?`)
}
