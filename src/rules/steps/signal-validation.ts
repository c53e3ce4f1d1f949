/** Checks signals against the `signals` option of a job definition. Senders and workers apply the same rules. */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { decodeValue, encodeValue } from '../../backends/codec.ts'
import { invalidArgument } from '../../core/errors.ts'
import type { Payload } from '../../core/job.ts'
import { show } from '../../core/options/config.ts'
import { parseWithSchema } from '../../definitions/input-validation.ts'
import type { JobContract } from '../../definitions/job-definition.ts'
import { INTERNAL_SIGNAL_PREFIX } from '../../definitions/signals.ts'

export type SignalDefinition = Pick<JobContract, 'type' | 'signals'>

/** Returns the schema of a signal, or null if any value is allowed. Throws INVALID_ARGUMENT for an unlisted name. */
export function requireListedSignal({ type, signals }: SignalDefinition, name: string): StandardSchemaV1 | null {
  // `retryNow` sends the empty name.
  if (signals === undefined || name === '' || name.startsWith(INTERNAL_SIGNAL_PREFIX)) return null
  if (Object.hasOwn(signals, name)) return signals[name] ?? null
  const known = Object.keys(signals).join(', ') || 'none'
  throw invalidArgument('name', `the signals option of '${type}' does not list ${show(name)}; valid names: ${known}`)
}

/**
 * Returns the encoded value that the handler receives. Rejects with INVALID_ARGUMENT or VALIDATION_FAILED, or with the
 * encoder's error if the schema's output cannot be stored in a checkpoint.
 */
export async function parseSignal(
  definition: SignalDefinition,
  { name, value }: { readonly name: string; readonly value: Payload },
  payloadBytesMax: number,
): Promise<Payload> {
  const schema = requireListedSignal(definition, name)
  if (schema === null) return value
  const field = `signals.${name}`
  const sent = decodeValue(value)
  const parsed = await parseWithSchema(definition.type, schema, sent, field).catch((error: unknown) => {
    if (sent !== null) throw error
    // An omitted value is stored as null, which an optional schema rejects.
    return parseWithSchema(definition.type, schema, undefined, field)
  })
  return encodeValue(parsed ?? null, field, payloadBytesMax)
}
