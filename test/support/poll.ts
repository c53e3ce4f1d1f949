/**
 * Polls for a server state that has no event. It pauses between polls to leave the CPU to the servers. A failed poll is
 * retried, because servers close connections when they change roles.
 */
import { setTimeout } from 'node:timers/promises'

const DEADLINE_MS = 40_000
const LOOK_AGAIN_MS = 25

/** Returns the first poll result that is not undefined. */
export async function pollFor<T>(what: string, look: () => Promise<T | undefined>): Promise<T> {
  const until = performance.now() + DEADLINE_MS
  for (;;) {
    let problem = ''
    try {
      const found = await look()
      if (found !== undefined) return found
    } catch (error) {
      problem = `: ${error instanceof Error ? error.message : String(error)}`
    }
    if (performance.now() > until) throw new Error(`${what}: not within ${DEADLINE_MS} ms${problem}`)
    await setTimeout(LOOK_AGAIN_MS)
  }
}
