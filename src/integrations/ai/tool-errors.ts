/** Stores the value that a tool has thrown, so that the model and the SDK's callbacks receive it in every run. */
import { errorData } from '../../core/failure.ts'
import { toPlain } from '../../core/values/plain-data.ts'
import { asError } from './errors.ts'
import { markersOf, symbolsOf } from './failed-calls.ts'
import type { Part } from './sdk.ts'

const PLAIN_LIMITS = { depth: 32, parts: 10_000, chars: 100_000 }

/** A stored error can have only `name` and `message`. */
export interface ToolError {
  readonly name: string
  readonly message: string
  readonly fields?: object
  readonly markers?: readonly string[]
  /** The result of the error's own `toString`, which version 7 sends to the model. */
  readonly text?: string
  /** Set if the tool has thrown something other than an error. The SDK sends its JSON to the model. */
  readonly thrown?: { readonly value: unknown }
}

export function toToolError(thrown: unknown): ToolError {
  const { name, message } = asError(thrown)
  const data = errorData(thrown)
  if (data === null) return { name, message, thrown: { value: toPlain(thrown, PLAIN_LIMITS) } }
  const { name: _name, message: _message, stack: _stack, ...fields } = data
  const text = String(thrown)
  const hasOwnText = text !== Error.prototype.toString.call(thrown)
  return { name, message, fields, markers: markersOf(thrown as Error), ...(hasOwnText && { text }) }
}

export function restoreToolError({ name, message, fields, markers = [], text, thrown }: ToolError): unknown {
  if (thrown !== undefined) return thrown.value
  const error = Object.assign(new Error(message), fields, { name }, symbolsOf(markers))
  return text === undefined ? error : Object.defineProperty(error, 'toString', { value: () => text })
}

export interface ToolOutcome {
  readonly written?: readonly Part[]
  readonly output?: unknown
  readonly error?: ToolError
}
