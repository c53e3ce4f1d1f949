// Waits for the conditions of a network case.
import { setTimeout as sleep } from 'node:timers/promises'
import { now } from '../stress/journal.mjs'

const POLL_MS = 100
const SETUP_MS = 90_000

/** Returns the first truthy result of `check`, or null after `limitMs`. An error counts as a falsy result. */
export async function poll(check, limitMs, intervalMs = POLL_MS) {
  for (const end = now() + limitMs; ; await sleep(intervalMs)) {
    const value = await Promise.resolve()
      .then(check)
      .catch(() => null)
    if (value) return value
    if (now() > end) return null
  }
}

/** Waits for a step of the scene, such as the start of a server. Its failure says nothing about Holdfast. */
export async function prepared(what, check) {
  const value = await poll(check, SETUP_MS)
  if (value === null) throw new Error(`Timed out while waiting until ${what}.`)
  return value
}

export const seconds = (ms) => `${(ms / 1_000).toFixed(1)} s`
