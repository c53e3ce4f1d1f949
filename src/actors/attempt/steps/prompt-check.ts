/** Keeps an agent whose prompt has changed from repeating its finished model calls and tools. */
import { delay } from '../../../core/clock.ts'
import type { CheckpointCache } from '../../../rules/steps/checkpoint-cache.ts'
import { changedPromptError, unreadAnswers, wasStartedEarlier } from '../../../rules/steps/model-steps.ts'
import type { AttemptOwner } from '../attempt-owner.ts'

const POLL_MS = 20
/** How long a concurrent branch of the handler may take to request its next stored answer. */
const GRACE_MS = 5_000

/** Resolves when the handler has requested all stored answers, or the attempt is aborted. Throws BAD_STEP. */
export async function requireAnswersRead(owner: AttemptOwner, cache: CheckpointCache, step: string): Promise<void> {
  let unread = unreadAnswers(cache)
  if (unread.length === 0 || wasStartedEarlier(cache, step)) return
  let idleMs = 0
  while (unread[0] !== undefined && owner.abortedBy === null && !owner.isOver) {
    if (idleMs >= GRACE_MS) throw changedPromptError(step, unread[0])
    await delay(POLL_MS, owner.env.timers)
    const remaining = unreadAnswers(cache)
    idleMs = remaining.length < unread.length ? 0 : idleMs + POLL_MS
    unread = remaining
  }
}
