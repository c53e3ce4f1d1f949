/** Ids of replays that are the same whoever asks, and whenever: so a replay is found from its source, of which the record never changes. */
import { createHash } from 'node:crypto'
import type { JobId, JobRecord } from './job.ts'
import { ulidOf } from './random.ts'

type Source = Pick<JobRecord, 'id' | 'queue' | 'createdAt' | 'finishedAt'>

/** The mark that everybody shares. Ids in stores are made of it. */
export const FOR_ALL = 'dlq'

export function replayUlid({ id, createdAt, finishedAt }: Source, mark: string): string {
  return ulidOf(
    finishedAt ?? createdAt,
    createHash('sha256')
      .update(JSON.stringify([mark, id]))
      .digest(),
  )
}

export const onceIdOf = (source: Source): JobId => `${source.queue}/${replayUlid(source, FOR_ALL)}`
