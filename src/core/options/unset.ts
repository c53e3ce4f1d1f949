/**
 * Lets a program choose whether the types of options accept `undefined`. It must opt in, because under
 * `exactOptionalPropertyTypes` the wider types break some programs, such as one with `{ ...defaults, ...options }`.
 */

/**
 * Under `exactOptionalPropertyTypes`, add `undefinedOptions: true` to this interface with declaration merging to let
 * options accept `undefined`.
 */
// biome-ignore lint/suspicious/noEmptyInterface: users extend it by declaration merging
export interface TypeSettings {}

/** `undefined` if the program has enabled `undefinedOptions` in `TypeSettings`. */
export type Unset = TypeSettings extends { readonly undefinedOptions: true } ? undefined : never
