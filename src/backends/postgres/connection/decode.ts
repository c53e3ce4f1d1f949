/**
 * Decodes result columns into numbers, booleans, bytes and text, regardless of any type parsers that the application
 * has installed. JSON stays text, because the codec parses it.
 */
import { type CustomTypesConfig, types } from 'pg'

const { BOOL, BYTEA, INT2, INT4, INT8, OID, FLOAT4, FLOAT8 } = types.builtins
const INT4_ARRAY = 1007
const TEXT_ARRAY = 1009
/** The driver returns the elements of int8[] as strings. */
const INT8_ARRAY = 1016

const asText = (text: string): string => text
const driverParser = types.getTypeParser as (oid: number) => (text: string) => unknown
const toNumbers = (value: unknown): unknown =>
  Array.isArray(value) ? value.map((element) => (element === null ? null : Number(element))) : value

/**
 * Parsers by type OID. Other types stay text. A float8 represents epoch microseconds exactly for the next two
 * centuries.
 */
const PARSERS: Readonly<Record<number, (text: string) => unknown>> = {
  [BOOL]: (text) => text === 't',
  [BYTEA]: (text) => (text.startsWith('\\x') ? Buffer.from(text.slice(2), 'hex') : driverParser(BYTEA)(text)),
  [INT8]: Number,
  [INT2]: Number,
  [INT4]: Number,
  [OID]: Number,
  [FLOAT4]: Number,
  [FLOAT8]: Number,
  [INT4_ARRAY]: (text) => driverParser(INT4_ARRAY)(text),
  [TEXT_ARRAY]: (text) => driverParser(TEXT_ARRAY)(text),
  [INT8_ARRAY]: (text) => toNumbers(driverParser(INT8_ARRAY)(text)),
}

/** Passed as `types` with every query. */
export const COLUMN_TYPES: CustomTypesConfig = {
  getTypeParser: (oid: number): never => (PARSERS[oid] ?? asText) as never,
}
