/** The end of a client: whoever waits hears of it, what is under way may end, and the store is closed. */
import { delay } from '../core/clock.ts'
import { HoldfastError } from '../core/errors.ts'
import type { Engine } from '../worker/engine.ts'
import type { Runtime } from '../worker/runtime.ts'

/** What jobs that wait for others are told last; where there is no time for it, other workers tell them. */
const LAST_NEWS_MS = 1_000

export async function closeStore(
  { backend, warn, dependencyResolver, timers }: Engine,
  runtimes: Set<Runtime>,
  audience: readonly { close(): void }[],
): Promise<void> {
  for (const each of audience) each.close()
  runtimes.clear()
  if (dependencyResolver.isUnderWay)
    await Promise.race([dependencyResolver.settle(), delay(LAST_NEWS_MS, timers, true)])
  try {
    await backend.close()
  } catch (error) {
    if (!(error instanceof HoldfastError) || error.code !== 'STORE_TIMEOUT') throw error
    warn({ code: error.code, err: error.message }, 'the store was left without an orderly end')
  }
}
