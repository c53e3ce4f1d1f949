/** The SDK validates a structured answer after its checkpoint is stored. This finds the step of an answer that it rejects. */
import { causesOf } from './errors.ts'
import { finishReasonOf, isLocalToolCall, type Part } from './sdk.ts'

export interface StructuredAnswer {
  readonly step: string
  /** The number of calls that the run had started when the SDK received the answer. */
  readonly startedCalls: number
  readonly parts: readonly Part[]
}

const textOf = ({ parts }: StructuredAnswer): string =>
  parts.map(({ type, text, delta }) => (type === 'text' || type === 'text-delta' ? (text ?? delta) : '')).join('')

const responseIdOf = ({ parts }: StructuredAnswer): unknown =>
  parts.find(({ type }) => type === 'response-metadata')?.id ?? Object(parts.at(-1)?.response).id

/** The SDK does not parse an answer that is empty or was cut off. */
const isUnparsed = (answer: StructuredAnswer): boolean =>
  textOf(answer) === '' || finishReasonOf(answer.parts.findLast(({ type }) => type === 'finish')) !== 'stop'

export function findRejectedAnswer(
  answers: readonly StructuredAnswer[],
  thrown: unknown,
): StructuredAnswer | undefined {
  const error = causesOf(thrown).find(({ name }) => /^AI_No(?:Object|Output)GeneratedError$/.test(String(name)))
  if (error === undefined) return undefined
  // Another answer would run its tools a second time.
  const candidates = answers.filter(({ parts }) => !parts.some(isLocalToolCall))
  if (!error.text) return candidates.findLast(isUnparsed)
  // Middleware may have changed the text.
  const { id = null } = Object(error.response)
  return (
    candidates.findLast((answer) => textOf(answer) === error.text) ??
    candidates.findLast((answer) => responseIdOf(answer) === id)
  )
}
