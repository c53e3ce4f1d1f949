/**
 * Names the steps of an agent. A name comes from the content of a call, because concurrent calls can start in another
 * order in a later run. It leaves out the instructions and the model, which a deployment may change while a job waits.
 * Names are stored, so their format must not change.
 */
import { createHash, type Hash } from 'node:crypto'
import { badStep } from '../../rules/steps/errors.ts'
import { type PromptMessage, partsOf } from './sdk.ts'

const DIGEST_CHARS = 10
const PLAIN_NAME = /^[\w.-]{1,64}$/

function addToHash(hash: Hash, value: unknown): void {
  if (value instanceof Uint8Array) hash.update(value)
  else if (typeof value !== 'object' || value === null || value instanceof URL) hash.update(`${String(value)}\0`)
  else
    for (const key of Object.keys(value).sort()) {
      const field: unknown = Reflect.get(value, key)
      if (field !== undefined && key !== 'providerOptions') addToHash(hash.update(key), field)
    }
}

export function digestOf(...values: readonly unknown[]): string {
  const hash = createHash('sha256')
  addToHash(hash, values)
  return hash.digest('hex').slice(0, DIGEST_CHARS)
}

export const userMessageDigest = (prompt: readonly PromptMessage[]): string =>
  digestOf(prompt.findLast(({ role }) => role === 'user')?.content)

/** A call is identified by the last user message, or by `name`, and by the tool call that it follows. */
export function modelStepName(prompt: readonly PromptMessage[], name: string | undefined): string {
  const start = prompt.findLastIndex(({ role }) => role === 'user')
  const toolCall = prompt
    .slice(start + 1)
    .flatMap(partsOf)
    .findLast(({ type }) => type === 'tool-call')
  return `${name ?? 'model'}:${digestOf(name ?? prompt[start]?.content, toolCall?.toolCallId)}`
}

export const toolStepName = (toolName: string, toolCallId: string): string =>
  ['tool', toolName, toolCallId].map((text) => (PLAIN_NAME.test(text) ? text : digestOf(text))).join(':')

/** Numbers the calls of one run that have the same name, and detects when they receive each other's checkpoints. */
export class StepNames {
  readonly #counts = new Map<string, number>()
  readonly #requested = new Set<string>()
  /** The digests of the checkpoints that were returned for a different request. */
  readonly #mismatched = new Set<string>()

  next(base: string): string {
    const count = (this.#counts.get(base) ?? 0) + 1
    this.#counts.set(base, count)
    return count === 1 ? base : `${base}:${count}`
  }

  /** Names the retry of a call whose step already has an error as its checkpoint. */
  nextRetry(step: string): string {
    return this.next(`${step.replace(/:retry(?::\d+)?$/, '')}:retry`)
  }

  /** A request may differ from the stored one, unless another call of this run makes the stored request. */
  verify(step: string, requested: string, stored: string): void {
    const isSwapped = this.#mismatched.has(requested) || (requested !== stored && this.#requested.has(stored))
    this.#requested.add(requested)
    if (requested !== stored) this.#mismatched.add(stored)
    if (!isSwapped) return
    const problem = `the calls named '${step}' started in another order than in an earlier run, and would receive each other's results. Give each its own name: durableModel(ctx, model, { name })`
    throw badStep('agent', step, problem)
  }
}
