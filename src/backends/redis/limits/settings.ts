/** Encodes and decodes the settings that queues and concurrency keys have in common. */
import type { Pause, PauseChange, RateLimit } from '../../protocol/index.ts'

/** Encodes one setting of a change: `-` leaves it unchanged, and an empty string removes it. */
export function settingArgument<T>(value: T | null | undefined, pack: (value: T) => string): string {
  if (value === undefined) return '-'
  return value === null ? '' : pack(value)
}

export const rateArgument = (rate: RateLimit | null | undefined): string =>
  settingArgument(rate, ({ limit, perMs, burst }) => `${limit} ${perMs} ${burst}`)

/** Returns the script arguments `paused`, `note`, `pause_ms` and `may_shorten`. */
export const pauseArguments = ({ paused, pause }: PauseChange): readonly string[] => [
  settingArgument(paused, (isPaused) => (isPaused ? '1' : '0')),
  JSON.stringify([pause?.by ?? null, pause?.reason ?? null]),
  String(pause?.forMs ?? ''),
  pause?.mayShorten === true ? '1' : '',
]

/** Splits a stored text at its spaces. An empty field is null. */
export const parseNumbers = (text: string): readonly (number | null)[] =>
  text.split(' ').map((field) => (field === '' ? null : Number(field)))

export const toRateLimit = ([limit, perMs, burst]: readonly (number | null | undefined)[]): RateLimit | null =>
  limit == null || perMs == null || burst == null ? null : { limit, perMs, burst }

/** Decodes the note of a pause, `[by, reason]`. The note of a queue's timed pause also has the end time. */
export function parsePauseNote(note: string): Omit<Pause, 'since'> {
  try {
    const [by = null, reason = null, until] = JSON.parse(note)
    return { by, reason, ...(until !== undefined && { until }) }
  } catch {
    return { by: null, reason: null }
  }
}
