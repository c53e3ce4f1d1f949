/**
 * Deterministic ids for replays. The id depends only on the immutable record of the source job, so every process
 * derives the same id and can find a replay from its source.
 */
import { createHash } from 'node:crypto'
import type { JobId, JobRecord } from './job.ts'
import { ulidOf } from './random.ts'

type Source = Pick<JobRecord, 'id' | 'queue' | 'createdAt' | 'finishedAt'>

/** The salt that all callers share. Stored ids are derived from it, so it must not change. */
export const SHARED_SALT = 'dlq'

export function replayUlid({ id, createdAt, finishedAt }: Source, mark: string): string {
  return ulidOf(
    finishedAt ?? createdAt,
    createHash('sha256')
      .update(JSON.stringify([mark, id]))
      .digest(),
  )
}

export const onceIdOf = (source: Source): JobId => `${source.queue}/${replayUlid(source, SHARED_SALT)}`
