/**
 * A banner that appears when the displayed data is stale, because the store or server is unavailable or the user turned
 * off live updates.
 */
import type { Overview } from '../../api.ts'
import { storeTime } from '../clock.ts'
import { isBeforeFirstPaint } from '../first-paint.ts'
import { formatAge } from '../parts/format.ts'
import { Icon } from '../parts/icon.tsx'
import { Clock } from '../parts/time.tsx'
import { isLive, useResource } from '../requests.ts'

const SUMMARY_EVERY_MS = 5_000
/** The server and the page each poll every few seconds, so data is stale only after 10 s. */
const STALE_AFTER_MS = 10_000

/** The overview data that the banner and the navigation badges use. It shares its request with the overview screen. */
export const useSummary = () =>
  useResource<Overview>('overview?hours=auto', { everyMs: SUMMARY_EVERY_MS, isDeferred: isBeforeFirstPaint.value }).data

export function Freshness() {
  const summary = useSummary()
  if (summary === null || storeTime.value === null) return null
  const agoMs = storeTime.value - summary.lookedAt
  if (!isLive.value)
    return (
      <p class="bar is-quiet" role="status">
        <Icon name="pause" />
        <span>
          Live updates are off. Showing data from <Clock at={summary.lookedAt} />. Press <kbd>.</kbd> to turn them on.
        </span>
      </p>
    )
  if (agoMs < STALE_AFTER_MS) return null
  return (
    <p class="bar is-bad" role="alert">
      <Icon name="warn" />
      <span>
        No response from the store for {formatAge(agoMs)}. Showing data from <Clock at={summary.lookedAt} />.
      </span>
    </p>
  )
}
