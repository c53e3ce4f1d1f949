/** Reads jobs together with the parents that block them and the children that depend on them. */
import { CHILDREN_MAX, CHILDREN_PREVIEW, type Reply, type Request, type StoredJob } from '../../protocol/index.ts'
import { type JobView, readJobs } from '../jobs/read.ts'
import { listOf, numberOf, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, type RedisSession } from '../session.ts'

export async function getJobs(
  session: RedisSession,
  { ids, childrenAfter }: Request<'job.get'>,
): Promise<Reply<'job.get'>> {
  const views = await readJobs(session, ids, 'values')
  const jobs: (StoredJob | null)[] = views.map((view) => view?.job ?? null)
  const withDependencies = views.filter((view): view is JobView => view?.hasDependencies === true)
  if (withDependencies.length === 0) return { jobs }
  const pageArguments = childrenAfter === undefined ? [CHILDREN_PREVIEW, '', 0] : [CHILDREN_MAX, childrenAfter, 1]
  const found = new Map<string, StoredJob>()
  const calls = groupByQueue(withDependencies, ({ job }) => job.id).flatMap(({ queue, items }) =>
    chunksOf(items, BATCH.values, () => 0).map(async (chunk) => {
      const locals = chunk.map(({ local }) => local)
      const replies = listOf(await session.run('dependency_read', queue, [...pageArguments, ...locals]))
      chunk.forEach(({ item: { job } }, place) => {
        const [open, count, children] = listOf(replies[place])
        found.set(job.id, {
          ...job,
          ...(job.state === 'waiting' && job.followUpOf === undefined && { blockingParents: listOf(open).map(textOf) }),
          ...(numberOf(count) > 0 && { children: { count: numberOf(count), ids: listOf(children).map(textOf) } }),
        })
      })
    }),
  )
  await Promise.all(calls)
  return { jobs: jobs.map((job) => (job === null ? null : (found.get(job.id) ?? job))) }
}
