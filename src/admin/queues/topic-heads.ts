/** Reads the topics. A head that is in the backoff of a step blocks its partition like one that waits for a retry. */

import { awaitsBackoff } from '../../core/steps/backoff.ts'
import type { TopicInfo } from '../../definitions/topic.ts'
import { readJobs } from '../../observe/findings/stuck/oldest-jobs.ts'
import type { DataSource } from '../data-source.ts'

const HEADS_MAX = 100

export async function loadTopics(source: DataSource): Promise<readonly TopicInfo[]> {
  const topics = await source.topics()
  const heads = topics.flatMap(({ partitions }) =>
    partitions.flatMap(({ head, depth }) => (head?.state === 'scheduled' && depth > 1 ? head : [])),
  )
  if (heads.length === 0) return topics
  const oldest = heads.sort((a, b) => b.ageMs - a.ageMs).slice(0, HEADS_MAX)
  const jobs = await readJobs(
    oldest.map(({ id }) => id),
    source.explainReader.backend,
  )
  const inBackoff = new Set(jobs.filter(awaitsBackoff).map(({ id }) => id))
  return topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((partition) => {
      const { head } = partition
      if (head === null || !inBackoff.has(head.id)) return partition
      return { ...partition, head: { ...head, state: 'retry_wait' } }
    }),
  }))
}
