/** Builds the "did you mean" hints for mistyped names and actions. */
import { nearest } from '../../core/options/nearest.ts'
import { type ArgumentRule, UsageError } from './arguments.ts'

/** Returns `; did you mean NAME?` if one of `names` is close to `input`, and `fallback` otherwise. */
export function didYouMean(input: string, names: readonly string[], fallback = ''): string {
  const suggestion = nearest(input, names)
  return suggestion === null ? fallback : `; did you mean ${suggestion}?`
}

/** The error for a command such as `stream` or `topic` whose first argument is none of its `actions`. */
export function unknownAction(name: string, actions: Iterable<string>, { usage }: ArgumentRule): UsageError {
  const suggestion = nearest(name, [...actions])
  const hint = suggestion === null ? '' : `; did you mean '${suggestion}'?`
  return new UsageError(`unknown action '${name}'${hint}; usage: holdfast ${usage}`)
}
