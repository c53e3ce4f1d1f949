/**
 * Labels for deferred jobs: jobs that a claim skipped because its worker has no handler for their type. Such a job is
 * parked (moved out of the index that claims scan) like a job whose concurrency key is at its limit, with a label for
 * its type in place of the key. A label is `MARK type`, or `MARK type MARK key`. Keys never contain control characters,
 * so a label cannot equal a key, and all labels sort before all keys.
 *
 * A queue that is served by key also appends the job's key to the label, so that each key has its own deferred jobs.
 */
import { type Plan, read } from '../plan.ts'

const MARK = '\u0001'

/** Sorts after every label and before every key. */
export const AFTER_LABELS = '\u0002'

/** The label under which a fair queue parks the jobs that have no key. No type has an empty name. */
export const NO_KEY = MARK

/** The `type` in the `key_state` rows of keys and of `NO_KEY`. Labels form a separate rotation for each job type. */
export const MAIN_ROTATION = ''

export const typeLabel = (type: string): string => MARK + type
export const isLabel = (key: string): boolean => key.startsWith(MARK)
export const keyedLabel = (type: string, key: string | null): string => typeLabel(type) + MARK + (key ?? '')

/** Returns the key and its labels for these types. */
export const keyWithLabels = (key: string, types: readonly string[]): string[] => [
  key,
  ...types.map((type) => keyedLabel(type, key)),
]

/** Returns the type in a label, or `MAIN_ROTATION` for a key and for `NO_KEY`. */
export const labelType = (keyOrLabel: string): string =>
  isLabel(keyOrLabel) ? (keyOrLabel.split(MARK)[1] ?? MAIN_ROTATION) : MAIN_ROTATION

/** Returns the concurrency key of the jobs that are parked under a key or a keyed label. */
export const concurrencyKeyOf = (keyOrLabel: string): string | null =>
  isLabel(keyOrLabel) ? keyOrLabel.split(MARK)[2] || null : keyOrLabel

/** True for a label that has a type but no key. The jobs under it may have any keys. */
export const isTypeLabel = (keyOrLabel: string): boolean =>
  keyOrLabel !== NO_KEY && keyOrLabel === typeLabel(labelType(keyOrLabel))

const LABELS_PER_READ = 16

/** Lists up to `limit` types of which a queue has deferred jobs. It skips the remaining labels of each type. */
export function* listDeferredTypes(queue: string, limit = Number.POSITIVE_INFINITY): Plan<readonly string[]> {
  const types = new Set<string>()
  for (let after = NO_KEY; types.size < limit; ) {
    const rows = yield* read<{ key: string }>('parked_keys', [{ queue, after, limit: LABELS_PER_READ }])
    const pageTypes = rows.filter(({ key }) => isLabel(key)).map(({ key }) => labelType(key))
    for (const type of pageTypes) types.add(type)
    if (pageTypes.length < LABELS_PER_READ) break
    after = typeLabel(pageTypes.at(-1) ?? '') + AFTER_LABELS
  }
  return [...types].slice(0, limit)
}
