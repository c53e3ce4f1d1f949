/** The route about streams, and the look at them that all viewers share. */
import type { Streams } from '../../api.ts'
import type { Served } from '../client.ts'
import type { Routes } from '../context.ts'
import { maySee } from '../jobs/job-access.ts'
import { Look } from '../shared-query.ts'
import type { ServedGroup } from '../stream-types.ts'

const EVERY_MS = 5_000
/** Groups whose next event is looked at for its time, those that are furthest behind: an event comes with its value. */
const NEXT_MAX = 20

type Shown = Streams['streams']

/** Where most is to be done: a partition that has stopped, else the one with the most events. */
const worstOf = ({ partitions }: ServedGroup) =>
  partitions
    .filter(({ lag }) => lag > 0)
    .sort((one, other) => Number(other.isStopped) - Number(one.isStopped) || other.lag - one.lag)[0]

async function lookAtStreams(served: Served): Promise<Shown> {
  const streams = await served.streams()
  const behind = streams
    .flatMap(({ stream, groups }) =>
      groups.flatMap((group) => {
        const worst = worstOf(group)
        return worst === undefined ? [] : [{ stream, group, worst }]
      }),
    )
    .sort((one, other) => other.group.lag - one.group.lag)
  const asked = behind.slice(0, NEXT_MAX)
  const times = await served.publishedAfter(
    asked.map(({ stream, worst: { partition, offset } }) => ({ stream, partition, after: offset })),
  )
  const nextAt = new Map(asked.map(({ group }, index) => [group, times[index] ?? null]))
  const worst = new Map(behind.map((each) => [each.group, each.worst.partition]))
  return streams.map(({ stream, keep, partitions, groups }) => ({
    ...{ stream, keep, partitions },
    groups: groups.map((group) => ({ ...group, worst: worst.get(group) ?? null, nextAt: nextAt.get(group) ?? null })),
  }))
}

export function streamRoutes(served: Served): Routes {
  const look = new Look(
    () => lookAtStreams(served),
    EVERY_MS,
    () => served.now(),
  )
  return {
    'GET streams': async ({ access }): Promise<Streams> => {
      const { value } = await look.latest()
      return { nowMs: served.now(), streams: value.filter(({ stream }) => maySee(access, stream)) }
    },
  }
}
