/** Closes a client: rejects pending waits, lets dependency notifications finish, and closes the store. */
import { delay } from '../core/clock.ts'
import { HoldfastError } from '../core/errors.ts'
import type { Engine } from '../worker/engine.ts'
import type { Runtime } from '../worker/runtime.ts'

/** How long to wait for pending notifications to child jobs. Other workers deliver any that remain. */
const NOTIFY_TIMEOUT_MS = 1_000

export async function closeStore(
  { backend, warn, dependencyResolver, timers }: Engine,
  runtimes: Set<Runtime>,
  waiters: readonly { close(): void }[],
): Promise<void> {
  for (const each of waiters) each.close()
  runtimes.clear()
  if (dependencyResolver.isBusy)
    await Promise.race([dependencyResolver.flush(), delay(NOTIFY_TIMEOUT_MS, timers, true)])
  try {
    await backend.close()
  } catch (error) {
    if (!(error instanceof HoldfastError) || error.code !== 'STORE_TIMEOUT') throw error
    warn({ code: error.code, err: error.message }, 'timed out while closing the store')
  }
}
