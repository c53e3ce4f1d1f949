/** Validates events against the schemas that their stream was opened with. */
import { decodeValue } from '../../backends/codec.ts'
import { invalidArgument } from '../../core/errors.ts'
import type { EventSchemas, UnplacedEvent } from '../../definitions/stream.ts'
import { checkInput } from '../jobs/enqueue.ts'

/** Validates the encoded value. Throws VALIDATION_FAILED. Returns a promise only if the schema is asynchronous. */
export function checkEvent(schemas: EventSchemas | undefined, { type, payload }: UnplacedEvent): void | Promise<void> {
  if (schemas === undefined) return
  const schema = Object.hasOwn(schemas, type) ? schemas[type] : undefined
  if (schema !== undefined) return checkInput({ type, input: schema }, decodeValue(payload))
  throw invalidArgument(
    'type',
    `the stream has no event type '${type}'; expected one of ${Object.keys(schemas).join(', ')}`,
  )
}
