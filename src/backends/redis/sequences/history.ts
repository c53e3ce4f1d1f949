/** Rebuilds the index that lists the jobs of a sequence. `sequence_history.lua` explains when that is needed. */
import { createHash } from 'node:crypto'
import { isHoldfastError } from '../../../core/errors.ts'
import { SequenceHistory } from '../../../lua/key-map/records.ts'
import { buildFilter, type Candidate, continueScan, type QueueScan } from '../jobs/list-queue.ts'
import { readJobs } from '../jobs/read.ts'
import { BATCH, type RedisSession, serverTimeMs } from '../session.ts'

const [DIGEST_CHARS, NUMBER_DIGITS] = [20, 14]

/** Takes one step from the newest job towards the oldest. Returns whether another step should follow at once. */
export async function rebuildHistory(session: RedisSession, queue: string, status: string): Promise<boolean> {
  try {
    return await takeStep(session, queue, status)
  } catch (error) {
    // Lists work without the index, so it must not stop the rest of maintenance.
    if (isHoldfastError(error) && (error.code === 'STORE_FULL' || error.code === 'STORE_CORRUPT')) return false
    throw error
  }
}

async function takeStep(session: RedisSession, queue: string, status: string): Promise<boolean> {
  const store = async (next: string, members: readonly string[]): Promise<boolean> =>
    (await session.run('sequence_index', queue, [status, next, members.join('\n')])) === 1
  if (status === SequenceHistory.INCOMPLETE)
    return store(`${Number.MAX_SAFE_INTEGER} ${await serverTimeMs(session)}`, [])
  const [before, startedAt] = status.split(' ')
  const scan: QueueScan = { queue, matches: [], before: Number(before), createdBy: Infinity, isLocated: true }
  const filter = buildFilter({ queue, states: null, type: null, limit: BATCH.sequences, cursor: null })
  const amounts = { count: BATCH.sequences, scanMax: Number.POSITIVE_INFINITY }
  await continueScan(session, scan, { ...filter, ...amounts, hint: '"sequence":', since: 0 })
  const next = scan.before === 0 ? SequenceHistory.COMPLETE : `${scan.before} ${startedAt}`
  return (await store(next, await readMembers(session, scan.matches))) && scan.before > 0
}

async function readMembers(session: RedisSession, candidates: readonly Candidate[]): Promise<readonly string[]> {
  const views = await readJobs(
    session,
    candidates.map(({ id }) => id),
    'plain',
  )
  return candidates.flatMap(({ id, sequence: number }, index) => {
    const job = views[index]?.job
    if (job?.sequence === undefined) return []
    const digest = createHash('sha1').update(job.sequence).digest('hex').slice(0, DIGEST_CHARS)
    return digest + String(number).padStart(NUMBER_DIGITS, '0') + id.slice(job.queue.length + 1)
  })
}
