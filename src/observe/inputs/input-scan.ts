/** One bounded step of a search by input. The dashboard's page and the CLI repeat it with the returned cursor. */
import type { JobId, JobRecord } from '../../core/job.ts'
import { LIMITS } from '../../core/options/config.ts'
import type { JobPage } from '../../definitions/job-requests.ts'
import type { InputTexts } from './input-reads.ts'
import type { InputFinder, InputText } from './input-text.ts'
import { sumUnsearched, type Unsearched, type UnsearchedReason } from './unsearched.ts'

/** A page of a list takes at least this many requests, one after another. */
export const LIST_ROUND_TRIPS = 2
/** A step has this long to list jobs, and as long again to start reads of inputs. It searches every input it has read. */
const STEP_MS = 200

export interface InputScan {
  /** Lists jobs from the cursor at which this step starts. */
  readonly list: (page: { readonly limit: number; readonly within: number }) => Promise<JobPage>
  readonly read: (ids: readonly JobId[]) => InputTexts
  readonly find: InputFinder
  /** The inputs of other jobs are neither read nor counted as unsearched. */
  readonly isCandidate?: (job: JobRecord) => boolean
  readonly onMatch?: (id: JobId, input: InputText) => void
  /** The maximum number of matches. */
  readonly limit: number
}

export interface InputMatches extends Required<JobPage> {
  readonly unsearched: readonly Unsearched[]
}

/** True for a match, and false if the whole input was searched in vain. */
type Outcomes = Map<JobId, boolean | UnsearchedReason>

export async function scanInputs(scan: InputScan): Promise<InputMatches> {
  const outcomes: Outcomes = new Map()
  let page = await scan.list({ limit: LIMITS.listLimit, within: STEP_MS })
  const deadline = performance.now() + STEP_MS
  for (;;) {
    await searchJobs(page.jobs, scan, outcomes, deadline)
    const count = countFitting(page.jobs, outcomes, scan.limit)
    if (count === page.jobs.length) break
    // A cursor points past its whole page, so a shorter page is needed. That page is checked again, because jobs may
    // have been added or removed in the meantime.
    page = await scan.list({ limit: count, within: STEP_MS })
  }
  const unsearched = page.jobs.flatMap(({ id }) => {
    const reason = outcomes.get(id)
    return typeof reason === 'string' ? { reason, count: 1, sample: id } : []
  })
  return {
    jobs: page.jobs.filter(({ id }) => outcomes.get(id) === true),
    cursor: page.cursor,
    looked: Math.max(page.looked ?? 0, page.jobs.length),
    unsearched: sumUnsearched(unsearched),
  }
}

/** Searches the jobs that have no outcome yet, in order, until the deadline or the limit is reached. */
async function searchJobs(jobs: readonly JobRecord[], scan: InputScan, outcomes: Outcomes, deadline: number) {
  for (const job of jobs) if (scan.isCandidate?.(job) === false) outcomes.set(job.id, false)
  let matches = 0
  for await (const [id, input, isNextLoaded] of scan.read(jobs.flatMap(({ id }) => (outcomes.has(id) ? [] : id)))) {
    const isMatch = input !== null && scan.find(input.text) >= 0
    outcomes.set(id, isMatch || (input?.reason ?? false))
    if (isMatch) {
      matches += 1
      scan.onMatch?.(id, input)
    }
    if (matches === scan.limit || (!isNextLoaded && performance.now() >= deadline)) return
  }
}

/** Returns how many jobs, from the first, have an outcome and include at most `limit` matches. */
function countFitting(jobs: readonly JobRecord[], outcomes: Outcomes, limit: number): number {
  const firstExcess = jobs.filter(({ id }) => outcomes.get(id) === true)[limit]
  const index = jobs.findIndex((job) => job === firstExcess || !outcomes.has(job.id))
  return index === -1 ? jobs.length : index
}
