/**
 * Replaces `AbortSignal.any`. Node never collects such a signal while it has a listener and is not aborted, so one
 * forgotten listener would keep a finished job in memory. Here, only the sources refer to a linked controller.
 */

/** The controllers of a source share one listener, because Node warns of more than ten. */
const followers = new WeakMap<AbortSignal, Set<AbortController>>()

function abortFollowers(this: AbortSignal): void {
  for (const controller of followers.get(this) ?? []) controller.abort(this.reason)
}

/** Aborts `controller` when `source` aborts. Call the returned function to unlink a source that outlives the job. */
function linkAbort(controller: AbortController, source: AbortSignal): () => void {
  if (source.aborted) controller.abort(source.reason)
  const linked = followers.get(source) ?? new Set()
  if (linked.size === 0) source.addEventListener('abort', abortFollowers)
  followers.set(source, linked.add(controller))
  return () => {
    linked.delete(controller)
    if (linked.size === 0) source.removeEventListener('abort', abortFollowers)
  }
}

/** Returns a signal that aborts with the first of `sources`, all of which must belong to one attempt. */
export function anySignal(sources: readonly AbortSignal[]): AbortSignal {
  const controller = new AbortController()
  for (const source of sources) linkAbort(controller, source)
  return controller.signal
}

/** Combines an attempt's signal with one of the application, which may live forever. `unlink` detaches the latter. */
export function eitherSignal(
  own: AbortSignal,
  caller: AbortSignal | undefined,
): { readonly abortSignal: AbortSignal; readonly unlink?: () => void } {
  if (caller === undefined) return { abortSignal: own }
  const controller = new AbortController()
  linkAbort(controller, own)
  return { abortSignal: controller.signal, unlink: linkAbort(controller, caller) }
}
