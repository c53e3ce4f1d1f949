/** Adapts the `invoke` checkpoints that a replay inherits from its source job. */
import { encodeValue } from '../../backends/codec.ts'
import type { StoredCheckpoint } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import { headOf, headText } from '../../steps/checkpoint.ts'
import { storedCalls } from '../../steps/sub-jobs.ts'
import { type ResultsContext, readCompleted } from './group-results.ts'

/**
 * A finished call keeps referring to the sub-jobs of the source. An unfinished call keeps only its start, which then
 * holds the results of the completed sub-jobs. The replay derives new ids for the other inputs from its own id.
 */
export async function adaptInheritedCalls(
  source: JobId,
  checkpoints: readonly StoredCheckpoint[],
  context: ResultsContext,
): Promise<readonly StoredCheckpoint[]> {
  const finished = new Set(checkpoints.map(headOf).flatMap(({ name, outcome }) => (outcome === 'open' ? [] : [name])))
  const notYetCopied = new Map(storedCalls(source, checkpoints).map((call) => [call.name, call]))
  const adapted: StoredCheckpoint[] = []
  for (const checkpoint of checkpoints) {
    const head = headOf(checkpoint)
    const call = notYetCopied.get(head.name)
    notYetCopied.delete(head.name)
    if (head.subJobs === undefined) adapted.push(checkpoint)
    else if (finished.has(head.name))
      adapted.push({ ...checkpoint, head: headText({ ...head, subJobs: { caller: source, ...head.subJobs } }) })
    else if (call !== undefined) {
      const completed = await readCompleted(call, context)
      const { caller: _earlierSource, ...subJobs } = head.subJobs
      const value = encodeValue(completed, 'results', Number.POSITIVE_INFINITY)
      if (completed.length > 0) adapted.push({ ...checkpoint, head: headText({ ...head, subJobs }), value })
    }
  }
  return adapted
}
