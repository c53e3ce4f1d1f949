/** Runs the background work of a queue that is fair or has key state. */
import { numberOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'

/** The most calls of `key_maintain.lua` per request. Other clients are served between the calls. */
const MAINTAIN_CALLS = 25

/** Indexes the queue's jobs by key and removes the state of idle keys. Returns true if work remains. */
export async function maintainKeys(session: RedisSession, queue: string): Promise<boolean> {
  for (let call = 0; call < MAINTAIN_CALLS; call += 1) {
    if (numberOf(await session.run('key_maintain', queue, [])) === 0) return false
  }
  return true
}
