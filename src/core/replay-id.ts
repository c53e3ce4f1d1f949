/**
 * Deterministic ids for replays. The id depends only on the immutable record of the source job, so every process
 * derives the same id and can find a replay from its source.
 */
import { hash } from 'node:crypto'
import type { JobId, JobRecord } from './job.ts'
import { ulidOf } from './random.ts'

type Source = Pick<JobRecord, 'id' | 'queue' | 'createdAt' | 'finishedAt'>

/** The salt that all callers share. Stored ids are derived from it, so it must not change. */
export const SHARED_SALT = 'dlq'

/** Returns the ULID of a replay. The same source and salt always give the same ULID. */
export function replayUlid({ id, createdAt, finishedAt }: Source, salt: string): string {
  const digest = hash('sha256', JSON.stringify([salt, id]), 'buffer')
  return ulidOf(finishedAt ?? createdAt, digest)
}

/** Returns the id of the replay that uses the shared salt. A job has at most one such replay. */
export const sharedReplayId = (source: Source): JobId => `${source.queue}/${replayUlid(source, SHARED_SALT)}`
