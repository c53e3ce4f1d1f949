/** When a worker that runs until nothing can run is done. */
import type { Dispatcher } from '../actors/dispatch/dispatcher.ts'

export interface UntilEmptyOptions {
  readonly dispatcher: Dispatcher
  /** Releases what waited for the jobs that have ended, and fires what is due; true if that made jobs ready. */
  readonly release: () => Promise<boolean>
  /** True once the worker stops or has given up. */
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
    // A hint may have sent a claim meanwhile. What that holds must run here: another who runs until empty has seen it taken, and left.
    await dispatcher.until(({ isIdle, counts }) => (isIdle && counts.answered >= answered) || isOver())
    if (!isMore && dispatcher.isIdle && dispatcher.counts.started === started) break
  }
  dispatcher.drain()
}
