/** A Lua script that is ready to run: its expanded source, its digest, and what its header declares. */
export interface LuaScript {
  /** The file name without folder and extension, such as `job_ack_and_claim`. */
  readonly name: string
  readonly source: string
  /** The digest that EVALSHA takes. */
  readonly sha1: string
  /** The roles of the keys in order, as values of `Key`. A final `...8` stands for any number of groups of eight. */
  readonly keys: readonly string[]
  /** The roles of the keys in each such group. */
  readonly repeatedKeys: readonly string[]
  /** The role of an optional key that may follow the others. */
  readonly optionalKey: string | null
  readonly args: readonly string[]
  /** False for scripts that only read. */
  readonly isWriting: boolean
  /** A call must add `Key.closed` as its last key (see `closed-guard.ts`). */
  readonly isGuarded?: boolean
}
