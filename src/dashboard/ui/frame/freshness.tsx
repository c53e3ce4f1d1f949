/** A bar over every screen when the figures on it are old: the store or the server does not answer, or the viewer has frozen the page. */
import type { Overview } from '../../api.ts'
import { second } from '../clock.ts'
import { isOpening } from '../opening.ts'
import { age } from '../parts/format.ts'
import { Icon } from '../parts/icon.tsx'
import { Clock } from '../parts/time.tsx'
import { isLive, useAnswer } from '../requests.ts'

const SUMMARY_EVERY_MS = 5_000
/** The server looks every few seconds, and this page as often. */
const OLD_AFTER_MS = 10_000

/** What the frame tells on every screen: the same look as that of the overview. */
export const useSummary = () =>
  useAnswer<Overview>('overview?hours=1', { everyMs: SUMMARY_EVERY_MS, waits: isOpening.value }).data

export function Freshness() {
  const summary = useSummary()
  if (summary === null || second.value === null) return null
  const agoMs = second.value - summary.lookedAt
  if (!isLive.value)
    return (
      <p class="bar is-quiet" role="status">
        <Icon name="pause" />
        <span>
          Frozen: these are the figures of <Clock at={summary.lookedAt} />. Press <kbd>.</kbd> to go on.
        </span>
      </p>
    )
  if (agoMs < OLD_AFTER_MS) return null
  return (
    <p class="bar is-bad" role="alert">
      <Icon name="warn" />
      <span>
        The store has not answered for {age(agoMs)}. These are the figures of <Clock at={summary.lookedAt} />.
      </span>
    </p>
  )
}
