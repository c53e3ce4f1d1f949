/** Shortens the summary of an explanation for the job page, which lists each blocker on its own line below it. */
import type { Blocker } from '../../../explain/blockers.ts'
import type { Explanation } from '../../../explain/explain.ts'

/** The clause of a summary that the `not_due` blocker repeats in other words. */
const DUE_IN = /^(?:becomes ready|retries) in /

/** Removes the clauses that repeat one of `blockers`. */
export function summaryWithout({
  state,
  summary,
  blockers,
}: Pick<Explanation, 'state' | 'summary' | 'blockers'>): string {
  const listed = new Set(blockers.flatMap(({ text }) => text.split('; ')))
  const isRepeated = (clause: string): boolean =>
    listed.has(clause) || listed.has(`it is ${clause}`) || (blockers[0]?.kind === 'not_due' && DUE_IN.test(clause))
  const clauses = summary.split('; ').filter((clause) => !isRepeated(clause))
  const text = (state === 'waiting' ? ['blocked by its dependencies', ...clauses] : clauses).join('; ')
  return text === 'ready' ? 'ready, but cannot start yet' : text
}

/** Capitalizes the text, unless it starts with a worker ID, and uses the UI's name for the `dlq` state. */
export const blockerText = ({ kind, text }: Blocker): string =>
  kind === 'owner_silent' ? text : text.charAt(0).toUpperCase() + text.slice(1).replaceAll(' (dlq)', ' (dead letter)')
