/**
 * Displays store timestamps: relative within one day, and as a date beyond that. The tooltip has the full time and
 * zone.
 */
import { storeNow, storeTime } from '../clock.ts'
import { zone } from '../settings.ts'
import { clockTime, dayTime, dayTimeWithZone, formatAge, fullTime } from './format.ts'

const JUST_NOW_MS = 2_000
const DAY_MS = 86_400_000

/** Sets the tooltip on hover, because loading time zone names takes longer than rendering a screen. */
const setTitleOnHover =
  (at: number, prefix = '') =>
  ({ currentTarget }: { currentTarget: HTMLElement }): void => {
    currentTarget.title = `${prefix}${fullTime(at, zone.value)}`
  }

/** `3 min ago`, `in 12 min`, or `21 Dec, 14:02`. A future date names its zone, because a schedule has its own. */
export function Time({ at }: { at: number }) {
  // `storeTime` lags by up to a second, which would put a new event in the future.
  const agoMs = Math.max(storeTime.value ?? 0, storeNow()) - at
  const past = agoMs < JUST_NOW_MS ? 'just now' : `${formatAge(agoMs)} ago`
  const relative = agoMs >= 0 ? past : `in ${formatAge(-agoMs)}`
  return (
    <time dateTime={new Date(at).toISOString()} onPointerEnter={setTitleOnHover(at)}>
      {Math.abs(agoMs) < DAY_MS ? relative : (agoMs < 0 ? dayTimeWithZone : dayTime)(at, zone.value)}
    </time>
  )
}

/** The time elapsed since `at`, updated every second: `12 s`. */
export function Since({ at }: { at: number }) {
  return <span onPointerEnter={setTitleOnHover(at, 'since ')}>{formatAge((storeTime.value ?? storeNow()) - at)}</span>
}

/** `14:02:17` in the selected time zone. */
export function Clock({ at }: { at: number }) {
  return <time dateTime={new Date(at).toISOString()}>{clockTime(at, zone.value)}</time>
}
