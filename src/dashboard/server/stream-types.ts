/** The stream types that the server and the UI share. This file has no imports, so that the UI can use it. */

/**
 * A consumer group's position in a partition. `lag` counts unread events, and `missed` counts events that retention
 * removed before the group read them.
 */
export interface GroupPosition {
  readonly partition: number
  readonly offset: number
  readonly lag: number
  readonly missed: number
  readonly consumer: string | null
  readonly isStopped: boolean
}

export interface GroupData {
  readonly group: string
  readonly lag: number
  readonly partitions: readonly GroupPosition[]
}

export interface StreamData {
  readonly stream: string
  readonly keep: { readonly ageMs: number | null; readonly events: number | null }
  readonly partitions: readonly { readonly partition: number; readonly first: number; readonly end: number }[]
  readonly groups: readonly GroupData[]
}
