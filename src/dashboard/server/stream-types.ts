/** Streams as a client tells of them and the page is told: shapes only, which need nothing of a server. */

/** Where a group is in a partition: `lag` events behind, `missed` are gone before it. */
export interface ServedPlace {
  readonly partition: number
  readonly offset: number
  readonly lag: number
  readonly missed: number
  readonly consumer: string | null
  readonly isStopped: boolean
}

export interface ServedGroup {
  readonly group: string
  readonly lag: number
  readonly partitions: readonly ServedPlace[]
}

export interface ServedStream {
  readonly stream: string
  readonly keep: { readonly ageMs: number | null; readonly events: number | null }
  readonly partitions: readonly { readonly partition: number; readonly first: number; readonly end: number }[]
  readonly groups: readonly ServedGroup[]
}
