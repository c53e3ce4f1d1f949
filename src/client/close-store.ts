/** Closes a client: rejects pending waits, lets dependency notifications finish, and closes the store. */
import { flushBriefly } from '../actors/dependencies/dependency-resolver.ts'
import { HoldfastError } from '../core/errors.ts'
import type { Engine } from '../worker/engine.ts'
import type { Runtime } from '../worker/runtime.ts'

export async function closeStore(
  { backend, warn, dependencyResolver, timers }: Engine,
  runtimes: Set<Runtime>,
  waiters: readonly { close(): void }[],
): Promise<void> {
  for (const each of waiters) each.close()
  runtimes.clear()
  if (dependencyResolver.isBusy) await flushBriefly(dependencyResolver, timers)
  try {
    await backend.close()
  } catch (error) {
    if (!(error instanceof HoldfastError) || error.code !== 'STORE_TIMEOUT') throw error
    warn({ code: error.code, err: error.message }, 'timed out while closing the store')
  }
}
