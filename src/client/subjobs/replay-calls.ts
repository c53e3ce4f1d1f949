/** Adapts the `invoke` checkpoints that a replay inherits from its source job. */
import { encodeValue } from '../../backends/codec.ts'
import type { StoredCheckpoint } from '../../backends/protocol/index.ts'
import type { JobId, Payload } from '../../core/job.ts'
import { headOf, headText, type StepHead } from '../../steps/checkpoint.ts'
import { encodeProgress } from '../../steps/sub-job-progress.ts'
import { storedCalls } from '../../steps/sub-jobs.ts'
import type { ProgressReader } from './replay-progress.ts'

/**
 * A finished call keeps referring to the sub-jobs of the source. An unfinished call keeps its start, which then holds
 * the results of the completed sub-jobs, and gains a checkpoint with the progress of the others. The replay derives new
 * ids for those from its own id.
 */
export async function adaptInheritedCalls(
  source: JobId,
  checkpoints: readonly StoredCheckpoint[],
  reader: ProgressReader,
): Promise<readonly StoredCheckpoint[]> {
  const heads = checkpoints.map(headOf)
  const finished = new Set(heads.flatMap(({ name, outcome }) => (outcome === 'open' ? [] : [name])))
  const enqueued = new Set(heads.flatMap(({ name, isEnqueued }) => (isEnqueued ? [name] : [])))
  const notYetCopied = new Map(storedCalls(source, checkpoints).map((call) => [call.name, call]))
  const adapted: StoredCheckpoint[] = []
  for (const [index, checkpoint] of checkpoints.entries()) {
    const head = headOf(checkpoint)
    const call = notYetCopied.get(head.name)
    notYetCopied.delete(head.name)
    // A checkpoint keeps its number, unless an added checkpoint has taken it.
    const add = (fields: { readonly head?: string; readonly value?: Payload }): void => {
      adapted.push({ ...checkpoint, ...fields, number: Math.max(checkpoint.number, (adapted.at(-1)?.number ?? 0) + 1) })
    }
    if (head.subJobs === undefined) add({})
    else if (finished.has(head.name)) {
      if (!head.holdsProgress) add({ head: headText({ ...head, subJobs: { caller: source, ...head.subJobs } }) })
    } else if (call !== undefined) {
      const progress = heads[index + 1]?.holdsProgress ? checkpoints[index + 1]?.value : undefined
      const { completed, unfinished } = await reader.read({ ...call, progress, isEnqueued: enqueued.has(call.name) })
      const { caller: _earlierSource, ...subJobs } = head.subJobs
      const start: StepHead = { ...head, subJobs }
      if (completed.length + unfinished.length > 0)
        add({ head: headText(start), value: encodeValue(completed, 'results', Number.POSITIVE_INFINITY) })
      // @guard replay-resumes-sub-jobs
      if (unfinished.length > 0)
        add({ head: headText({ ...start, lost: false, holdsProgress: true }), value: encodeProgress(unfinished) })
    }
  }
  return adapted
}
