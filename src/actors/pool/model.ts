/** The dispatcher's view of a pool whose module is costly to load. */
import type { Failure } from '../../core/job.ts'
import type { Needs } from '../../definitions/resources.ts'

/** A *model* is a module that is costly to load or to keep. Each thread or process that has loaded it is a *copy*. */
export interface Model {
  /** The devices and amounts that each copy holds until it exits, or null. */
  readonly footprint: Needs | null
  /** The free devices that the next load would refuse, because the module has just failed to load on them. */
  readonly refused?: Needs
  /** The maximum number of copies. */
  readonly limit: number
  /** The copies that are idle or run a job. */
  readonly loadedCount: number
  /** The copies that are loading or exiting. */
  readonly pendingCount: number
  /** How many attempts each copy takes at present. Default 1. Each attempt holds its share of the copy. */
  readonly overlap?: number
  /** The number of copies that the admitted attempts need. That many cannot be evicted. */
  readonly pinCount: number
  /** The duration of the last load, including the start of its thread or process. */
  readonly loadMs: number
  /** Set by `addCopy`, and cleared by the claim that looks for its job. It suspends the idle timeout. */
  awaitsClaim: boolean
  /** Called when `loadedCount`, `pendingCount` or `overlap` has changed. */
  onChange: () => void
  pin(change: 1 | -1): void
  /** Only for a model that can overlap. False keeps `overlap` at 1. */
  readonly allowOverlap?: ((isAllowed: boolean) => void) | undefined
  /**
   * Loads another copy, and evicts idle copies of other models to make room. Resolves with null on success. A retry
   * also accepts the `refused` devices.
   */
  addCopy(isRetry?: boolean): Promise<Failure | null>
}
