/** Reads `health()` on a busy machine, where its time limits can pass although the store is well. */
import type { Health, Holdfast } from 'holdfast'
import { retryUntil } from './event.ts'

export const checkedHealth = (hf: Holdfast): Promise<Health> =>
  retryUntil(async () => {
    const health = await hf.health()
    return health.store.ok && health.warnings.every(({ kind }) => kind !== 'store_unchecked') ? health : undefined
  }, 'health() has checked the store')

/** Waits until a problem, or a warning in the form `kind: text`, matches `cause`. */
export const healthNaming = (hf: Holdfast, cause: RegExp): Promise<Health> =>
  retryUntil(async () => {
    const health = await hf.health()
    const lines = [...health.problems, ...health.warnings.map(({ kind, text }) => `${kind}: ${text}`)]
    if (lines.some((line) => cause.test(line))) return health
    throw new Error(JSON.stringify(lines))
  }, `health() names ${cause}`)
