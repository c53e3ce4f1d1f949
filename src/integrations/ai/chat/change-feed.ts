/** Notifies a waiting page that its history is out of date. */
import { setTimeout } from 'node:timers/promises'
import type { StateWatch } from '../../../client/entities/state-watch.ts'
import { isHoldfastError } from '../../../core/errors.ts'
import type { JobId } from '../../../core/job.ts'
import type { Part } from '../sdk.ts'
import { chunkOf, RUN_START } from './chunks.ts'
import { CHANGED } from './protocol.ts'
import { isNew, versionOf } from './state.ts'
import type { ChatView, StoredChat } from './stored-chat.ts'

const BACKOFF_MS = 10
const BACKOFF_MS_MAX = 10_000

/** Resolves once the job has started an answer, has finished, or cannot be read. */
async function untilAnswer({ hf }: StoredChat, id: JobId, signal: AbortSignal): Promise<void> {
  try {
    for await (const entry of hf.watch(id, { signal })) if (chunkOf(entry)?.type === RUN_START) return
  } catch (error) {
    if (!isHoldfastError(error)) throw error
  }
}

/**
 * The job of a decision stores no state until its answer ends. This function therefore follows the jobs that wait for
 * approvals, and then the job of the decision. A job may not exist yet, because an entity enqueues its jobs after it has
 * stored its state. The backoff then paces the reads. Without such jobs, the promise never resolves.
 */
async function untilDecision(
  chat: StoredChat,
  view: ChatView,
  backoffMs: number,
  signal: AbortSignal,
): Promise<undefined> {
  const ids = view.decisions.length > 0 ? view.decisions : await chat.readTaskIds(view.shown)
  // Each watch gets its own signal, because Node warns about a signal with more than ten listeners.
  await Promise.race(ids.map((id) => untilAnswer(chat, id, AbortSignal.any([signal]))))
  await setTimeout(backoffMs, undefined, { signal })
}

/** Yields `CHANGED` once the history no longer has `version`. It ends early if `watch` ends or the store fails. */
export async function* followChanges(
  chat: StoredChat,
  watch: StateWatch,
  version: string,
  wasStored: boolean,
): AsyncGenerator<readonly Part[]> {
  let mayBeUnstored = !wasStored
  let next = watch.next()
  let backoffMs = BACKOFF_MS
  try {
    let change: IteratorResult<unknown> | undefined = await next
    while (!change?.done) {
      const view = await chat.read()
      // The page of a chat that is not stored has the messages from `load`.
      if (!(mayBeUnstored && isNew(view.shown)) && versionOf(view.shown) !== version) return yield [{ type: CHANGED }]
      mayBeUnstored = false
      if (change !== undefined) next = watch.next()
      backoffMs = change === undefined ? Math.min(2 * backoffMs, BACKOFF_MS_MAX) : BACKOFF_MS
      const wait = new AbortController()
      change = await Promise.race([next, untilDecision(chat, view, backoffMs, wait.signal)]).finally(() => wait.abort())
    }
  } catch (error) {
    if (!isHoldfastError(error)) throw error
  } finally {
    await watch.return()
  }
}
