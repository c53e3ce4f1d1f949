/**
 * Labels for deferred jobs: jobs that a claim skipped because its worker has no handler for their type. Such a job is
 * parked like a job whose concurrency key is at its limit, with a label for its type in place of the key. Keys never
 * contain control characters, so a label cannot equal a key, and all labels sort before all keys.
 */

const MARK = '\u0001'

/** Sorts after every label and before every key. */
export const AFTER_LABELS = '\u0002'

/** The label under which a fair queue parks the jobs that have no key. No type has an empty name. */
export const NO_KEY = MARK

export const labelOf = (type: string): string => MARK + type
export const isLabel = (key: string): boolean => key.startsWith(MARK)
export const typeIn = (label: string): string => label.slice(MARK.length)
