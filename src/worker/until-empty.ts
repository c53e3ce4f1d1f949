/** Decides when `runUntilEmpty()` is done. */
import type { Dispatcher } from '../actors/dispatch/dispatcher.ts'

export interface UntilEmptyOptions {
  readonly dispatcher: Dispatcher
  /** Releases the children of finished jobs and fires due schedules. Returns true if that made any job ready. */
  readonly release: () => Promise<boolean>
  /** True once the worker is stopping or has failed. */
  readonly isOver: () => boolean
}

/** The dispatcher claims nothing afterwards. */
export async function untilEmpty({ dispatcher, release, isOver }: UntilEmptyOptions): Promise<void> {
  await dispatcher.until(({ isIdle }) => isIdle || isOver())
  while (!isOver()) {
    const { started } = dispatcher.counts
    const isMore = await release()
    const answered = dispatcher.counts.answered + (isMore ? 1 : 0)
    if (isMore) dispatcher.wake()
    // A notification may have triggered a claim in the meantime. The claimed jobs must run here, because another
    // `runUntilEmpty` may have seen an empty queue and returned.
    await dispatcher.until(({ isIdle, counts }) => (isIdle && counts.answered >= answered) || isOver())
    if (!isMore && dispatcher.isIdle && dispatcher.counts.started === started) break
  }
  dispatcher.drain()
}
