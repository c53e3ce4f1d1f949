/** The `--input` and `--preview` flags of `jobs` and `dlq`. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { newPacedReader, pageLimitOf, readInputs } from '../../client/jobs/input-admin.ts'
import type { Holdfast, JobId, JobPage, JobRecord, ListOptions } from '../../index.ts'
import { type InputMatches, LIST_ROUND_TRIPS, scanInputs } from '../../observe/inputs/input-scan.ts'
import { type InputFinder, type InputText, previewOf } from '../../observe/inputs/input-text.ts'
import { sumUnsearched, UNSEARCHED_REASONS, type Unsearched } from '../../observe/inputs/unsearched.ts'
import type { CommandContext } from '../command.ts'
import { maskUrls, showNumber } from '../output/text.ts'
import { withDeferredSignal } from '../signals.ts'

export const INPUT_FLAGS = {
  input: { type: 'string', meaning: 'only jobs whose input contains this text; Ctrl-C stops the search' },
  preview: { type: 'boolean', meaning: 'show the start of each input' },
} as const

export type PreviewedJob = JobRecord & { readonly preview?: string | undefined }

const PREVIEW_CHARS = 80

/** Passwords are masked first, because a URL that the excerpt has cut would not be recognized. */
const preview = (input: InputText, find?: InputFinder): string =>
  previewOf({ ...input, text: maskUrls(input.text) }, PREVIEW_CHARS, find)

export async function withPreviews(store: Holdfast, page: JobPage): Promise<JobPage> {
  const previews = new Map<JobId, string>()
  const ids = page.jobs.map(({ id }) => id)
  for await (const [id, input] of readInputs(store, ids)) previews.set(id, input ? preview(input) : '(removed)')
  return { ...page, jobs: addPreviews(page.jobs, previews) }
}

const addPreviews = (jobs: readonly JobRecord[], previews: ReadonlyMap<JobId, string>): readonly PreviewedJob[] =>
  jobs.map((job) => ({ ...job, preview: previews.get(job.id) }))

interface InputSearch {
  readonly find: InputFinder
  readonly options: ListOptions
  readonly list: (store: Holdfast, options: ListOptions) => Promise<JobPage>
}

/** Scans within the read budget until the page is full, the list ends or the user presses Ctrl-C. */
export async function searchInputs(
  { bar, warn }: CommandContext,
  store: Holdfast,
  { find, options, list }: InputSearch,
): Promise<InputMatches> {
  const limit = pageLimitOf(options)
  const previews = new Map<JobId, string>()
  let found: InputMatches = { jobs: [], cursor: options.cursor ?? null, looked: 0, unsearched: [] }
  const reader = newPacedReader(store)
  const takeStep = (): Promise<InputMatches> =>
    scanInputs({
      find,
      limit: limit - found.jobs.length,
      list: (page) => reader.spend(() => list(store, { ...options, ...page, cursor: found.cursor }), LIST_ROUND_TRIPS),
      read: (ids) => readInputs(store, ids, reader),
      onMatch: (id, input) => previews.set(id, preview(input, find)),
    })
  const scan = async (stop: AbortSignal): Promise<void> => {
    do {
      const step = await reader.inTurn(takeStep, () => stop.aborted)
      if (step === null) return
      found = {
        jobs: [...found.jobs, ...addPreviews(step.jobs, previews)],
        cursor: step.cursor,
        looked: found.looked + step.looked,
        unsearched: sumUnsearched([...found.unsearched, ...step.unsearched]),
      }
      bar.update({ done: found.looked, total: null, note: `scanned, ${showNumber(found.jobs.length)} found` })
      // A store in this process can answer without a turn of the event loop, which a signal needs.
      await nextTurn()
    } while (found.cursor !== null && found.jobs.length < limit && !stop.aborted)
  }
  try {
    await withDeferredSignal(scan).finally(() => bar.clear())
  } catch (error) {
    if (found.jobs.length > 0) warn(`found before the error: ${found.jobs.map(({ id }) => id).join(' ')}`)
    if (found.looked > 0) warn(`continue the search with --cursor ${found.cursor}`)
    throw error
  } finally {
    for (const entry of found.unsearched) warn(describeUnsearched(entry))
  }
  return found
}

const ADVICE: Partial<Record<Unsearched['reason'], string>> = {
  encrypted: '. Pass --codec',
  blob: '. Check --blobs and --codec',
}

const describeUnsearched = ({ reason, count, sample }: Unsearched): string =>
  `could not search ${showNumber(count)} ${count === 1 ? 'job' : 'jobs'}, such as ${sample}: the input is ${UNSEARCHED_REASONS[reason]}${ADVICE[reason] ?? ''}`
