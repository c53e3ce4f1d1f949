/** Decides when the worker of `runUntilEmpty()` has no job left. */

import type { Dispatcher } from '../actors/dispatch/dispatcher.ts'
import type { DependencyResolver } from '../actors/features/dependencies/dependency-resolver.ts'
import type { WorkerService } from '../actors/worker-service.ts'
import { DueWait } from './due-wait.ts'

interface UntilEmptyOptions {
  readonly dispatcher: Dispatcher
  readonly dependencyResolver: DependencyResolver
  readonly services: readonly WorkerService[]
  /** The worker's background store calls. */
  readonly tasks: ReadonlySet<Promise<void>>
  readonly waitForDueMs: number
  /** True once the worker is stopping, has failed, has run `maxJobs` or can load none of its handlers. */
  readonly isOver: () => boolean
}

/** The dispatcher claims nothing afterwards. */
export async function untilEmpty(options: UntilEmptyOptions): Promise<void> {
  const { dispatcher, dependencyResolver, tasks, waitForDueMs, isOver } = options
  const dueWait = waitForDueMs > 0 ? dispatcher.attach(new DueWait(dispatcher, waitForDueMs, isOver)) : null
  const steps = options.services.flatMap((service) => service.untilEmpty ?? [])
  for (const step of steps) await step.begin?.()
  let seenRounds = 0
  await claimAll(options, async () => {
    for (const step of steps) if (step.onIdle && (await step.onIdle())) return true
    if (tasks.size > 0) await Promise.all(tasks)
    await dependencyResolver.flush()
    // A round that has already ended counts too. It may have released a job after the store answered the last claim.
    if (dependencyResolver.finishedRounds !== seenRounds) {
      seenRounds = dependencyResolver.finishedRounds
      return true
    }
    for (const step of steps) if (step.onSettled && (await step.onSettled())) return true
    return dueWait !== null && (await dueWait.next())
  })
  if (!isOver()) for (const step of steps) await step.end?.()
}

/** `makeJobsReady` returns true if another claim may find a job. */
async function claimAll(
  { dispatcher, isOver }: UntilEmptyOptions,
  makeJobsReady: () => Promise<boolean>,
): Promise<void> {
  await dispatcher.until(({ isIdle }) => isIdle || isOver())
  while (!isOver()) {
    const { started } = dispatcher.counts
    const hasNewJobs = await makeJobsReady()
    const answered = dispatcher.counts.answered + (hasNewJobs ? 1 : 0)
    if (hasNewJobs) dispatcher.wake()
    // A notification may have triggered a claim in the meantime. The claimed jobs must run here, because another
    // `runUntilEmpty` may have seen an empty queue and returned.
    await dispatcher.until(({ isIdle, counts }) => (isIdle && counts.answered >= answered) || isOver())
    if (!hasNewJobs && dispatcher.isIdle && dispatcher.counts.started === started) break
  }
  dispatcher.drain()
}
