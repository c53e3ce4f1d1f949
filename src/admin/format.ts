/** Formats sizes, numbers and durations for the dashboard and the command line. */
import { formatDuration as formatLongDuration } from '../observe/explain/wording.ts'

export { formatNumber, showBytes } from '../observe/explain/wording.ts'

/** A duration in the style of `explain`, plus milliseconds: `12 ms`, `1.5 s`, `3 min`, `2 h`, `4 d`. */
export const formatDuration = (ms: number): string => (ms < 999.5 ? `${Math.round(ms)} ms` : formatLongDuration(ms))
