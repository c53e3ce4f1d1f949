/**
 * Rereads the archived history of a namespace in turn, to find the jobs that have finished late. A pass goes through the
 * sets by name, and through each set from newer jobs to older ones, so new jobs cannot keep it from ending.
 *
 * Its position is stored between rounds, so that any process continues it. The position is only a hint: if it is lost,
 * the pass starts again, and rounds that run at the same time read the same pages.
 */
import { recheckPositionKey } from '../key.ts'
import { optionalText } from '../reply.ts'
import type { RedisSession } from '../session.ts'
import {
  type ArchivedPage,
  type ArchivedQueue,
  archivePage,
  type OlderJobs,
  type QueueRound,
} from './queue-archiver.ts'

/** A round ends after this many pages with nothing to move. Other pages are not limited, because they free memory. */
const IDLE_PAGES = 4
/** The name of a set, and the upper bound of its next page. */
const POSITION = /^(\S+ \S+) (\(?(\d+))$/

interface OlderSet extends OlderJobs {
  readonly round: QueueRound
  readonly name: string
}

export async function recheck(
  session: RedisSession,
  queues: readonly ArchivedQueue[],
  onError: (error: unknown) => undefined,
): Promise<void> {
  const sets = queues
    .filter(({ hasLittleRoom }) => !hasLittleRoom)
    .flatMap(({ round, older }) => older.map((jobs) => ({ ...jobs, round, name: `${round.queue} ${jobs.role}` })))
    .sort((left, right) => (left.name < right.name ? -1 : 1))
  // A round that was stopped has not seen every queue, and would take the pass for finished.
  if (!(await sets[0]?.round.proceed())) return
  const key = recheckPositionKey(session.namespace)
  const stored = optionalText(await session.servers.command('GET', key, [key]))
  const next = await continuePass(setsFrom(sets, stored ?? ''), onError)
  // The comparison keeps a slow round from setting the pass back.
  if (next !== stored)
    await session.servers.run(session.scripts.archive_setting, [key], [stored ?? 'absent', next ?? ''])
}

function setsFrom(sets: readonly OlderSet[], position: string): readonly OlderSet[] {
  const [, name = '', from = '', score] = POSITION.exec(position) ?? []
  // After a purge, the position can be among the newest jobs, which stay out of the archive.
  const resume = (set: OlderSet) => (set.name === name && Number(score) <= Number(set.from) ? { ...set, from } : set)
  return sets.filter((set) => set.name >= name).map(resume)
}

/** Returns the next position, or null at the end of the pass. */
async function continuePass(sets: readonly OlderSet[], onError: (error: unknown) => undefined): Promise<string | null> {
  let idlePages = 0
  for (const { round, role, name, from: first } of sets)
    for (let from: string | null = first; from !== null; ) {
      if (idlePages >= IDLE_PAGES) return `${name} ${from}`
      // A damaged set must not stop the pass for the others.
      const page: ArchivedPage | undefined = await archivePage(round, role, from).catch(onError)
      // The move may have stopped within the page.
      if (!(await round.proceed())) return `${name} ${page?.movedCount === 0 ? (page.next ?? from) : from}`
      if (!page?.movedCount) idlePages += 1
      from = page?.next ?? null
    }
  return null
}
