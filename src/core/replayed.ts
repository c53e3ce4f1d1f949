/** A dead letter is open until it is replayed. These functions build and read the counts of both kinds. */

/** The field is absent while it would be 0. */
export const replayedField = (replayed = 0): { readonly replayed?: number } => (replayed > 0 ? { replayed } : {})

export const sumReplayed = (groups: readonly { readonly replayed?: number }[]): number =>
  groups.reduce((sum, { replayed = 0 }) => sum + replayed, 0)

export const openCount = ({ count, replayed = 0 }: { readonly count: number; readonly replayed?: number }): number =>
  count - replayed
