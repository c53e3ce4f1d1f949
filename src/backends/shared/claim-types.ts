/** Resolves the type filter of a claim for one queue. */
import type { Claim } from '../protocol/index.ts'

/** Returns the job types that the claim accepts in `queue`. Undefined means all types. */
export function typesIn({ types, queueTypes }: Claim, queue: string): readonly string[] | undefined {
  if (types === undefined || queueTypes === undefined) return types
  return [...types, ...queueTypes.filter((each) => each.queue === queue).map(({ type }) => type)]
}

/** Like `typesIn`, but returns a set. Null means all types. */
export function typeSetIn(claim: Claim, queue: string): ReadonlySet<string> | null {
  const types = typesIn(claim, queue)
  return types === undefined ? null : new Set(types)
}
