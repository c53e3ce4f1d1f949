/** What is left over of links: parents nobody has told of, questions of those that wait, and parents that retention would remove. */
import type { JobId } from '../../core/job.ts'
import type { Reply, Request } from '../protocol/index.ts'
import type { LaneRegistry } from './lane-registry.ts'
import { readEnded } from './linked-lanes.ts'
import { listOf, numberOf, textOf } from './reply.ts'
import type { RedisReply } from './servers.ts'
import { BATCH, chunksOf, groupByLane, type RedisSession } from './session.ts'

export interface LinkContext {
  readonly session: RedisSession
  readonly registry: LaneRegistry
}

const LOOKED_AT = ['untold', 'leaving', 'questions'] as const
const LANES_A_PROBE = 200

/** Of these lanes those where something is to be named. In a Cluster each lane is elsewhere. */
async function dueLanes(session: RedisSession, lanes: readonly string[]): Promise<readonly string[]> {
  const most = session.servers.facts().isCluster ? 1 : LANES_A_PROBE
  const parts = chunksOf(lanes, most, () => 0).map(async (part) => {
    const keys = part.flatMap((lane) => LOOKED_AT.map((role) => session.keys(lane).key(role)))
    const found = listOf(await session.servers.run(session.scripts.link_probe, keys, []))
    return part.filter((_lane, index) => numberOf(found[index]) === 1)
  })
  return (await Promise.all(parts)).flat()
}

/** The lanes are those that the registry has listed last. */
export const isAnyLinkDue = async (session: RedisSession, { linkedLanes }: LaneRegistry): Promise<boolean> =>
  linkedLanes.length > 0 && (await dueLanes(session, linkedLanes)).length > 0

/** Notes what is known, then goes from lane to lane until there is enough of each kind. */
export async function linksDue(
  { session, registry }: LinkContext,
  { told, forget, finishedChildren, limit }: Request<'link.due'>,
): Promise<Reply<'link.due'>> {
  await noteTold(session, told)
  await forgetNotes(session, forget, finishedChildren)
  if (limit === 0) return { ended: [], questions: [], leaving: [] }
  await registry.list()
  const ended: Reply<'link.due'>['ended'][number][] = []
  const questions: Reply<'link.due'>['questions'][number][] = []
  const leaving: Reply<'link.due'>['leaving'][number][] = []
  const lanes = [...(await dueLanes(session, registry.linkedLanes))]
  for (const [index, lane] of lanes.entries()) {
    // Where one look was not enough for all that ask, nothing else is named twice.
    const wanted = lanes.indexOf(lane) < index ? [questions] : [ended, questions, leaving]
    const left = [ended, questions, leaving].map((each) => (wanted.includes(each) ? limit - each.length : 0))
    if (left.every((each) => each <= 0)) break
    const [over, asking, going, now, mayAsk] = listOf(await session.run('link_due', lane, left))
    if (numberOf(mayAsk) === 1) lanes.push(lane)
    const nameOf = (local: RedisReply | undefined): JobId => `${lane}/${textOf(local)}`
    ended.push(...readEnded(lane, over))
    for (const entry of listOf(asking)) {
      const [child, ...parents] = listOf(entry)
      // Somebody deleted these by hand.
      if (parents.length === 0) await session.run('link_tell', lane, [lane, 0, textOf(child), '', 'w', '', '', '', ''])
      else questions.push({ child: nameOf(child), parents: parents.map(textOf) })
    }
    for (const entry of listOf(going)) {
      const [parent, endedAt, ...children] = listOf(entry)
      const endedAgoMs = numberOf(now) - numberOf(endedAt)
      leaving.push({ parent: nameOf(parent), endedAgoMs, children: children.map(textOf) })
    }
  }
  return { ended, questions, leaving }
}

async function noteTold(session: RedisSession, told: Request<'link.due'>['told']): Promise<void> {
  const pairs = told.flatMap(({ parent, children }) => children.map((child) => ({ parent, child })))
  const calls = groupByLane(pairs, ({ parent }) => parent).flatMap(({ lane, items }) =>
    chunksOf(items, BATCH.claimJobs, () => 0).map((chunk) =>
      session.run(
        'link_told',
        lane,
        chunk.flatMap(({ item, local }) => [local, item.child]),
      ),
    ),
  )
  await Promise.all(calls)
}

/** As in `link_forget.lua`. */
const NOTES_MAX = 1000

async function forgetNotes(
  session: RedisSession,
  parents: readonly JobId[],
  counts: readonly number[] = [],
): Promise<void> {
  const entries = parents.map((id, index) => ({ id, most: counts[index] ?? Number.MAX_SAFE_INTEGER }))
  for (const { lane, items } of groupByLane(entries, ({ id }) => id)) {
    for (const chunk of chunksOf(items, BATCH.leases, () => 0)) {
      const args = chunk.flatMap(({ local, item }) => [local, item.most])
      while (numberOf(await session.run('link_forget', lane, args)) >= NOTES_MAX);
    }
  }
}
