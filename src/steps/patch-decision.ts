/** Decides whether a job had passed a call of `ctx.patched` before a deployment added that call. */
import { decodeValue } from '../backends/codec.ts'
import type { CheckpointCache } from './checkpoint-cache.ts'
import { isPatchMarker } from './markers.ts'

/**
 * Returns the position of the code that continues after the call `name`: the number of the last stored result that led
 * to it. A wait that was still open is past all checkpoints. A call without a checkpoint may have been added anywhere,
 * so it keeps the position at which it was made.
 */
export function positionAfter(cache: CheckpointCache, name: string, positionAtCall: number): number {
  const stored = cache.stored.get(name)
  return stored === undefined ? positionAtCall : (stored.end?.step.number ?? Number.POSITIVE_INFINITY)
}

/**
 * True if an earlier run has decided so, or has stored a call after `position` that this run has yet to make. Unused
 * checkpoints before `position` belong to removed steps.
 */
export function keepsOldPath(cache: CheckpointCache, marker: string, position: number): boolean {
  const decision = cache.stored.get(marker)?.end
  if (decision) return decodeValue(decision.step.value) === false
  for (const [name, { begin, end }] of cache.stored)
    if (((begin ?? end)?.step.number ?? 0) > position && !cache.isUsed(name) && !isPatchMarker(name)) return true
  return false
}
