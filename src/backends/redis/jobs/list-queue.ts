/** What is known of each queue while a page of jobs is put together, and the calls that tell more: `queue_newest` about many, `job_list` about one. */
import type { JobState } from '../../../core/job.ts'
import type { Request } from '../../protocol/index.ts'
import { listOf, numberOf, textOf } from '../reply.ts'
import { chunksOf, type RedisSession } from '../session.ts'
import type { ListPlace } from './list-cursor.ts'

/** Where jobs of a state may be found, as letters for the scripts. */
const SOURCES: Readonly<Record<JobState, string>> = {
  waiting: 'a',
  scheduled: 'a',
  queued: 'fa',
  running: 'l',
  retry_wait: 'a',
  completed: 'c',
  cancelled: 'k',
  dlq: 'd',
}
/** Those that share one order, as letters for `job_list.lua`. */
const ASIDE: Readonly<Partial<Record<JobState, string>>> = {
  waiting: 'h',
  scheduled: 's',
  queued: 'q',
  retry_wait: 'w',
}

export interface Sieve {
  readonly sources: string
  /** Nothing: every state. */
  readonly aside: string
  /** Nothing: every type. */
  readonly type: string
}

/** Whether jobs of its sources may not fit. */
export const isSieve = ({ aside, type }: Sieve): boolean => aside !== '' || type !== ''

export function sieveOf({ states, type }: Request<'job.list'>): Sieve {
  const wanted = states ?? (Object.keys(SOURCES) as JobState[])
  const aside = wanted.flatMap((state) => ASIDE[state] ?? [])
  return {
    sources: [...new Set(wanted.flatMap((state) => [...SOURCES[state]]))].join(''),
    aside: aside.length === Object.keys(ASIDE).length ? '' : aside.join(''),
    type: type ?? '',
  }
}

export interface Candidate {
  readonly id: string
  readonly sequence: number
  readonly madeAt: number
  /** Of its definition, payload included. */
  readonly bytes: number
}

export interface Front {
  readonly queue: string
  /** Jobs that fit and are on no page yet, newest first. */
  found: readonly Candidate[]
  /** What nobody has looked at comes before this sequence; 0: nothing is left. */
  before: number
  /** None of that was made later. */
  madeBy: number
}

/** So many are read without a look at which of them matter. */
const FEW_QUEUES = 25
const QUEUES_A_LOOK = 50

/** Queues with something left behind the place; null: from the newest on. */
export async function openFronts(
  session: RedisSession,
  queues: readonly string[],
  { place, sources }: { readonly place: ListPlace | null; readonly sources: string },
): Promise<readonly Front[]> {
  const whole = (queue: string, before: number): Front => ({
    queue,
    found: [],
    before,
    madeBy: Number.POSITIVE_INFINITY,
  })
  if (place === null && queues.length <= FEW_QUEUES) return queues.map((queue) => whole(queue, Number.MAX_SAFE_INTEGER))
  if (place !== null && 'queues' in place) return queues.map((queue) => whole(queue, place.queues.get(queue) ?? 0))
  const most = session.servers.facts().isCluster ? 1 : QUEUES_A_LOOK
  const parts = chunksOf(queues, most, () => 0).map(async (part) => {
    const keys = part.flatMap((queue) => LOOKED_AT.map((role) => session.keys(queue).key(role)))
    const times = part.map((queue) => beforeIn(queue, place))
    const found = listOf(await session.servers.run(session.scripts.queue_newest, keys, [sources, ...times])).map(
      numberOf,
    )
    return part.map((queue, index): Front => {
      if (queue === place?.queue) return { queue, found: [], before: place.before, madeBy: place.madeBy }
      const [sequence = 0, madeBy = 0] = found.slice(index * 2, index * 2 + 2)
      return { queue, found: [], before: sequence === 0 ? 0 : sequence + 1, madeBy }
    })
  })
  return (await Promise.all(parts)).flat()
}

const LOOKED_AT = ['defs', 'run', 'fifo', 'aside', 'leases', 'completed', 'cancelled', 'dlq'] as const

/** What is left of a queue was made before this: of one moment, queues that come first are on the page already. */
const beforeIn = (queue: string, place: Exclude<ListPlace, { queues: unknown }> | null): number =>
  place === null ? Number.MAX_SAFE_INTEGER : place.madeBy + (queue > place.queue ? 1 : 0)

export interface Look extends Sieve {
  /** Jobs that are wanted. */
  readonly count: number
  /** Not those that were made earlier. */
  readonly since: number
  /** Many more may have to be looked at than are wanted. */
  readonly isRare: boolean
}

/** Jobs that one call holds against a sieve: about two milliseconds of the server. */
const LOOKS_MAX = 1_000

/** Reads on in one queue; gives how many jobs were looked at. */
export async function readOn(session: RedisSession, front: Front, look: Look): Promise<number> {
  const { queue, before } = front
  const { count, since, sources, aside, type } = look
  const looks = look.isRare ? LOOKS_MAX : Math.min(count, LOOKS_MAX)
  const args = [before, since, count, looks, sources, aside, type]
  const isNothing = (reply: unknown): boolean =>
    numberOf(listOf(reply as never)[4]) === 0 && numberOf(listOf(reply as never)[6]) === 0
  const reply = listOf(await session.runNamed('job_list', queue, args, isNothing))
  const [ids = [], sequences = [], times = [], sizes = []] = reply.slice(0, 4).map(listOf)
  const [next = 0, madeBy = 0, looked = 0] = reply.slice(4).map(numberOf)
  front.found = ids.map((id, index) => ({
    id: `${queue}/${textOf(id)}`,
    sequence: numberOf(sequences[index]),
    madeAt: numberOf(times[index]),
    bytes: numberOf(sizes[index]),
  }))
  front.before = next
  // Nothing where only records were missing.
  if (madeBy > 0) front.madeBy = madeBy
  return looked
}
