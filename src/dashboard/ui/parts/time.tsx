/** Times of the store: how long ago up to a day, then the date; the whole time with its zone on hover. */
import { second, storeNow } from '../clock.ts'
import { zone } from '../settings.ts'
import { age, clockTime, dayTime, wholeTime } from './format.ts'

const DAY_MS = 86_400_000

/** Only for whoever points at it: the names of zones take a browser longer to load than a screen to draw. */
const titled =
  (at: number, before = '') =>
  ({ currentTarget }: { currentTarget: HTMLElement }): void => {
    currentTarget.title = `${before}${wholeTime(at, zone.value)}`
  }

/** `3 min ago`, `in 12 min`, or `21 Dec, 14:02`. */
export function Time({ at }: { at: number }) {
  const agoMs = (second.value ?? storeNow()) - at
  const near = agoMs >= 0 ? (agoMs < 2_000 ? 'just now' : `${age(agoMs)} ago`) : `in ${age(-agoMs)}`
  return (
    <time dateTime={new Date(at).toISOString()} onPointerEnter={titled(at)}>
      {Math.abs(agoMs) < DAY_MS ? near : dayTime(at, zone.value)}
    </time>
  )
}

/** How long it has lasted, growing: `12 s`. */
export function Since({ at }: { at: number }) {
  return <span onPointerEnter={titled(at, 'since ')}>{age((second.value ?? storeNow()) - at)}</span>
}

/** `14:02:17` in the chosen zone. */
export function Clock({ at }: { at: number }) {
  return <time dateTime={new Date(at).toISOString()}>{clockTime(at, zone.value)}</time>
}
