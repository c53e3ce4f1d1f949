/** The store's clock, by which all times of the page are reckoned: each answer tells it, and it goes on between them. */
import { signal } from '@preact/signals'

let aheadMs: number | null = null

/** Epoch milliseconds of the store, once a second, for what shows an age. Null until the first answer. */
export const second = signal<number | null>(null)

export const storeNow = (): number => Date.now() + (aheadMs ?? 0)

/** What an answer said; one that took long says too little, so that the latest time that was told holds. */
export function keepTime(nowMs: number): void {
  if (!Number.isFinite(nowMs)) return
  const isFirst = aheadMs === null
  const found = nowMs - Date.now()
  // A clock that was set back is believed too, though not for the few milliseconds of a slow answer.
  if (aheadMs === null || found > aheadMs || found < aheadMs - 5_000) aheadMs = found
  if (isFirst) second.value = storeNow()
}

setInterval(() => {
  if (aheadMs !== null && !document.hidden) second.value = storeNow()
}, 1_000)
