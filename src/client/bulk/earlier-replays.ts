/**
 * Records the replays that are not listed under their dead letter. A bulk replay skips such a dead letter,
 * which would otherwise stay open however often the operator replays it.
 */
import type { StoredJob } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import { readRecord, readReplayIds } from '../jobs/replay-links.ts'
import type { ReplayOnceContext } from '../jobs/replay-once.ts'
import { markFailedCalls } from '../subjobs/replayed-sub-jobs.ts'

export class EarlierReplays {
  /** The callers of the previous batch. The sub-jobs of a large call fill many batches in a row. */
  #checked = new Set<JobId>()

  constructor(private readonly context: ReplayOnceContext) {}

  async record(open: readonly { readonly job: StoredJob; readonly replay: JobId | undefined }[]): Promise<void> {
    const { backend } = this.context
    const links = open.flatMap(({ job, replay }) => (replay === undefined ? [] : { source: job.id, replay }))
    if (links.length > 0) await backend.ask('job.linkReplays', { links })
    const callers = new Set(open.flatMap(({ job }) => originOf(job.metadata)?.invokedBy ?? []))
    await Promise.all([...callers].filter((id) => !this.#checked.has(id)).map((id) => this.#checkCaller(id)))
    this.#checked = callers
  }

  async #checkCaller(id: JobId): Promise<void> {
    const caller = await readRecord(id, this.context.backend)
    if (caller === null) return
    if ((await readReplayIds(caller, this.context.backend)).length > 0) return markFailedCalls(id, this.context)
    const outerCaller = originOf(caller.metadata)?.invokedBy
    if (outerCaller !== undefined) await this.#checkCaller(outerCaller)
  }
}
