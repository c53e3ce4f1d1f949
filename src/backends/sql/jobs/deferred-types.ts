/**
 * How the tables keep a job that claims passed over since they were for workers with other handlers: parked as one whose key is full, under a
 * label of its type in place of the key. Keys hold no control characters, so no label is a key, and all labels come before all keys.
 */

const MARK = '\u0001'

/** After all labels, before all keys. */
export const BEHIND_LABELS = '\u0002'

export const labelOf = (type: string): string => MARK + type
export const isLabel = (key: string): boolean => key.startsWith(MARK)
export const typeIn = (label: string): string => label.slice(MARK.length)
