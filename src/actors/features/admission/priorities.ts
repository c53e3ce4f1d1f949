/**
 * Reads the jobs that are next in line in a queue. A claim applies priorities only among the types that it names, so
 * the worker has to compare the others itself.
 */
import type { Reply } from '../../../backends/protocol/index.ts'
import type { AnyHandler } from './capacity.ts'
import type { ReservationOptions } from './reservation.ts'

/** Redis reads each job's input along with its type, so the front is short. */
const FRONT_JOBS = 16

type Environment = ReservationOptions['env']

export type Front = Reply<'queue.front'>['jobs']

export async function readFronts(env: Environment, queues: Iterable<string>): Promise<ReadonlyMap<string, Front>> {
  const readFront = async (queue: string): Promise<[string, Front]> => {
    const types = env.handlers.values().flatMap(({ contract }) => (contract.queue === queue ? contract.type : []))
    // The next claim reports an unavailable store.
    const reply = await env.backend.ask('queue.front', { queue, types, limit: FRONT_JOBS }).catch(() => null)
    return [queue, reply?.jobs ?? []]
  }
  return new Map(await Promise.all([...new Set(queues)].map(readFront)))
}

export const prioritiesOf = ({ contract }: AnyHandler, front: Front): readonly number[] =>
  front.filter(({ type }) => type === contract.type).map(({ priority }) => priority)

export const queuesWithJobsOf = (handlers: readonly AnyHandler[], fronts: ReadonlyMap<string, Front>): string[] =>
  handlers
    .filter((handler) => prioritiesOf(handler, fronts.get(handler.contract.queue) ?? []).length > 0)
    .map(({ contract }) => contract.queue)

/**
 * True if `others` have waiting jobs, and each of those is behind a job of `handlers` with a higher priority.
 * Priorities apply only within a queue, so that no queue can starve another.
 */
export function outranks(
  handlers: readonly AnyHandler[],
  others: readonly AnyHandler[],
  fronts: ReadonlyMap<string, Front>,
): boolean {
  const leads = [...fronts].flatMap(([queue, front]) => {
    const priorities = (group: readonly AnyHandler[]): readonly number[] =>
      group.flatMap((handler) => (handler.contract.queue === queue ? prioritiesOf(handler, front) : []))
    const highest = Math.max(...priorities(handlers))
    return priorities(others).map((priority) => highest - priority)
  })
  return leads.length > 0 && leads.every((lead) => lead > 0)
}
