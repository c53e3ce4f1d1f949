/** The types that a job definition's `signals` option gives to senders and handlers. */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import type { Unset } from '../core/options/unset.ts'
import type { WaitForOptions } from './step.ts'

/** Maps each signal name to the schema of its value, or to null if any value is allowed. */
export type SignalSchemas = {
  // The compiler would expand a `Record` in the user's declaration files, which cannot name our dependencies under pnpm.
  readonly [Name in string]: StandardSchemaV1 | null
}

/** Holdfast's own signals, such as those of sub-jobs, start with this prefix. The `signals` option ignores them. */
export const INTERNAL_SIGNAL_PREFIX = '~'

export type SentValue<Schema> = Schema extends StandardSchemaV1 ? StandardSchemaV1.InferInput<Schema> : unknown

/** A signal without a value arrives as null, because `undefined` means that the wait timed out. */
type ReceivedValue<Schema> = Schema extends StandardSchemaV1 ? OrNull<StandardSchemaV1.InferOutput<Schema>> : unknown
type OrNull<Value> = Value extends void ? null : Value

export interface TypedWaits<Signals extends SignalSchemas> {
  /** Waits for the signal `options.signal`. Returns its validated value, or `undefined` on timeout. */
  waitFor<Name extends keyof Signals & string>(
    name: string,
    options: WaitForOptions & { readonly signal: Name },
  ): Promise<ReceivedValue<Signals[Name]> | undefined>
  /** Waits for the signal `name`. Returns its validated value, or `undefined` on timeout. */
  waitFor<Name extends keyof Signals & string>(
    name: Name,
    options: WaitForOptions & { readonly signal?: NoInfer<Name> | Unset },
  ): Promise<ReceivedValue<Signals[Name]> | undefined>
}
