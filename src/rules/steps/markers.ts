/**
 * The names of the steps that `ctx.callback` and `ctx.patched` store. They are ordinary step checkpoints, so a worker
 * whose code lacks the call ignores them.
 */
import { hash } from 'node:crypto'
import type { JobId } from '../../core/job.ts'

/** `rejected` stores nothing. It reports that the handler's schema has rejected the value of an event. */
export type MarkerMethod = 'callback' | 'patched' | 'rejected'

/** The value of a callback's marker. `until` is the expiry on the store's clock. */
export interface CallbackMarker {
  readonly url: string
  readonly signal: string
  readonly until: number
}

/** Identifies a callback. A replay that inherits the URL keeps the id of the job that created it. */
export interface CallbackAddress {
  readonly jobId: JobId
  readonly name: string
}

export const markerName = (method: MarkerMethod, name: string): string => `~${method}/${name}`

export const isPatchMarker = (name: unknown): boolean => typeof name === 'string' && name.startsWith('~patched/')

/** Names the step in which a failed attempt stores the finished actions of a machine. */
export const actionsMarker = (number: number): string => `~actions/${number}`

export const isActionsMarker = (name: unknown): boolean => typeof name === 'string' && name.startsWith('~actions/')

/** True for the marker of a callback, and for its signal. */
export const isCallbackName = (name: string): boolean => name.startsWith('~callback/')

/** Returns the name that the handler has passed. */
export const nameInMarker = (marker: string): string => marker.slice(marker.indexOf('/') + 1)

/** Includes the job's ULID, so that a replay with a URL of its own ignores an answer to the URL of its source. */
export const callbackSignal = ({ jobId, name }: CallbackAddress): string =>
  `${markerName('callback', name)}/${jobId.slice(jobId.indexOf('/') + 1)}`

/**
 * The value of the signal that a worker sends when a callback times out. A request sends its body under the same key,
 * and a store accepts each key once, so the store decides which of them came first. No body encodes to this value.
 */
export const CALLBACK_CLOSED = ''

export const callbackKey = (signal: string): string => `:callback ${hash('sha256', signal, 'base64url')}`
