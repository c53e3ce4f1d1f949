/** Checks that a schema from any validation library implements Standard Schema v1. */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { invalidArgument } from '../core/errors.ts'

/** Throws INVALID_ARGUMENT naming `field`. */
export function parseSchema(schema: StandardSchemaV1, field: string): StandardSchemaV1 {
  if (typeof schema?.['~standard']?.validate === 'function') return schema
  throw invalidArgument(field, 'expected a Standard Schema v1, such as a zod, valibot or arktype schema')
}
