/**
 * A function whose parameters may be annotated with narrower types, like those of a method. An optional method cannot be
 * set to `undefined` under `exactOptionalPropertyTypes`, whereas a field of this type can.
 */
export type Method<Signature extends (...args: never) => unknown> = {
  call(...args: Parameters<Signature>): ReturnType<Signature>
}['call']
