/**
 * The limits that follow from `payloadBytesMax`. The default suits photos and text, but 16 MiB of tiny objects take
 * several hundred megabytes of heap, so the default comes with stricter limits on elements, progress and checkpoints.
 * An application that sets the option has sized its heap for it. Clients share a heap, so that choice is process-wide.
 */
import { LIMITS } from '../options/config.ts'

export interface ProcessLimits {
  /** The highest `payloadBytesMax` of any client. */
  readonly highestBytes: number
  /** The highest `payloadBytesMax` that the application has set itself, or 0. */
  readonly configuredBytes: number
}

const MEBIBYTE = 1024 * 1024
/** The results of sub-jobs and an unsaved entity state can be this many times as large as one value. */
const COMBINED_VALUES = 4
const CHECKPOINT_VALUES = { default: 4, configured: 16 } as const

let limits: ProcessLimits = { highestBytes: LIMITS.payloadBytes, configuredBytes: 0 }

export const processLimits = (): ProcessLimits => limits

/** Called for each client, and in a handler thread or process with the limits of its worker. */
export function raiseProcessLimits({ highestBytes, configuredBytes }: ProcessLimits): void {
  limits = {
    highestBytes: Math.max(limits.highestBytes, highestBytes),
    configuredBytes: Math.max(limits.configuredBytes, configuredBytes),
  }
}

/** Every item, property and object counts as one element. A blob store raises the size of a value, but not this limit. */
export const elementsMax = (limitBytes: number): number =>
  Math.max(MEBIBYTE, Math.ceil((limitBytes / limits.highestBytes) * MEBIBYTE), COMBINED_VALUES * limits.configuredBytes)

/** Lists and polls return the progress of hundreds of jobs at once, so its default limit is lower. */
export const progressBytesMax = (payloadBytesMax: number): number =>
  Math.min(payloadBytesMax, Math.max(MEBIBYTE, limits.configuredBytes))

/** The `payloadBytesMax` that a client would have without its blob store. */
export const inlineBytesMax = (payloadBytesMax: number): number =>
  Math.min(payloadBytesMax, Math.max(LIMITS.payloadBytes, limits.configuredBytes))

/** A running job holds all its checkpoints in memory, and PostgreSQL archives them in one value. */
export const checkpointBytesMax = (payloadBytesMax: number): number =>
  Math.max(
    CHECKPOINT_VALUES.default * payloadBytesMax,
    CHECKPOINT_VALUES.configured * Math.min(payloadBytesMax, Math.max(MEBIBYTE, limits.configuredBytes)),
  )
