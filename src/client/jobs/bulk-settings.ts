/** The settings that a bulk call passes through the options of a replay. Applications cannot set them. */
import type { ReplayOptions } from '../../definitions/job-requests.ts'

export const BULK = Symbol('bulk')

export interface BulkSettings {
  /** See `ReplayRules`. */
  readonly retriesDescendants: boolean
  /** Called if a replay of a descendant was stored. */
  readonly onDescendant: () => void
}

export type BulkReplayOptions = ReplayOptions & { readonly [BULK]?: BulkSettings }
