/**
 * Searches the history of a full server for uncompressed jobs, before any history is deleted. The pass in `recheck.ts`
 * can be hours behind, and a server can fill up between two rounds.
 *
 * No index lists such jobs, so a search of a million jobs takes seconds. It ends early once the delay could cost an
 * enqueue. It reads the pages in random order, so that even a short search finds any large group of late jobs.
 */
import type { Random } from '../../../core/random.ts'
import { chunksOf, type RedisSession, serverTimeMs } from '../session.ts'
import type { MemoryPressure } from './memory-pressure.ts'
import {
  type ArchivedQueue,
  archivePage,
  type OlderJobs,
  PAGE_JOBS,
  type QueueRound,
  scoreAt,
} from './queue-archiver.ts'

/** A search reads at least this many pages, and checks the servers again after each such step. */
const STEP_PAGES = 100
/** A server that stays full gets the rechecks of ordinary rounds, which read as many pages in this time. */
const REPEAT_MS = 30 * 60_000

interface Page extends OlderJobs {
  readonly round: QueueRound
  /** The rank of the page's newest job. */
  readonly rank: number
}

export class LateJobSearch {
  /** By queue: the server's time of the last search, if no round has left its rechecks to the pass since. */
  private readonly searchedAt = new Map<string, number>()

  constructor(
    private readonly session: RedisSession,
    private readonly pressure: MemoryPressure,
    private readonly random: Random,
  ) {}

  /** `allQueues` includes the queues without an archive. */
  async run(
    allQueues: readonly string[],
    archived: readonly ArchivedQueue[],
    onError: (error: unknown) => undefined,
  ): Promise<void> {
    for (const { round, hasLittleRoom } of archived) if (!hasLittleRoom) this.searchedAt.delete(round.queue)
    if (!archived.some(({ hasLittleRoom }) => hasLittleRoom)) return
    const nowMs = await serverTimeMs(this.session)
    const due = archived.filter(({ round }) => Math.abs(nowMs - (this.searchedAt.get(round.queue) ?? 0)) >= REPEAT_MS)
    const full = new Set(due.length === 0 ? [] : await this.pressure.queuesOfFullServers(allQueues))
    const queues = due.filter(({ round }) => full.has(round.queue))
    if (queues.length === 0 || !(await this.search(queues, onError))) return
    for (const { round } of queues) this.searchedAt.set(round.queue, nowMs)
  }

  /** Returns false if the next round must search again, because this search was stopped or was still finding jobs. */
  private async search(queues: readonly ArchivedQueue[], onError: (error: unknown) => undefined): Promise<boolean> {
    const pages = queues
      .flatMap(pagesOf)
      .map((page) => ({ page, place: this.random.next() }))
      .sort((left, right) => left.place - right.place)
    const canWait = await this.pressure.newDelayCheck(queues.map(({ round }) => round.queue))
    let movedCount = 0
    for (const [index, step] of [...chunksOf(pages, STEP_PAGES)].entries()) {
      if (index > 0 && !(await canWait(movedCount > 0))) return movedCount === 0
      movedCount = 0
      for (const { page } of step) {
        if (!(await page.round.proceed())) return false
        movedCount += (await archiveAt(page).catch(onError)) ?? 0
      }
    }
    return true
  }
}

const pagesOf = ({ round, older }: ArchivedQueue): readonly Page[] =>
  older.flatMap((jobs) =>
    Array.from({ length: Math.ceil(jobs.count / PAGE_JOBS) }, (_each, index) => ({
      ...jobs,
      round,
      rank: jobs.count - 1 - index * PAGE_JOBS,
    })),
  )

async function archiveAt({ round, role, from, rank }: Page): Promise<number> {
  const score = await scoreAt(round, role, rank)
  // After a deletion, the rank can be among the newest jobs, which stay out of the archive.
  if (score === null || Number(score) > Number(from)) return 0
  return (await archivePage(round, role, score)).movedCount
}
