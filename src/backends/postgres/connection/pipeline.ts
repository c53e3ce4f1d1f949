/**
 * Sends several statements in one round trip, as a *pipeline* of the extended query protocol. The server runs them in
 * order, and skips the rest after an error. One Sync message ends the pipeline, so a pooler treats it as one request.
 *
 * A pipeline is a custom query object, like that of pg-cursor, so the application's pool needs no option or patch.
 */
import type { Connection, CustomTypesConfig, FieldDef, PoolClient, Submittable } from 'pg'
import { chunksOf } from '../../../core/values/chunks.ts'
import { requestBytes } from '../../shared/transfers.ts'
import { BinaryArray } from './binary-array.ts'
import { type BinaryColumns, bindMessage, canReadRows, type Fields, readRows } from './binary-rows.ts'

export interface DriverQuery {
  readonly text: string
  readonly values?: unknown[]
  /** The name of the prepared statement, if any. */
  readonly name?: string
  readonly rowMode?: 'array'
  /** Requires `canReadBinary`, and a pipeline without other queries. */
  readonly binaryColumns?: BinaryColumns
}

export interface DriverResult {
  readonly command: string
  readonly rowCount: number | null
  /** Undefined for a text with several statements. */
  readonly rows?: readonly unknown[]
}

/**
 * No server timeout runs between two statements of a pipeline, so a process that froze while sending one would keep its
 * locks. A small pipeline fits the socket's buffer, and the kernel delivers it without the process.
 */
const PARAMETER_BYTES_MAX = 32 * 1024

const isPrimitive = (value: unknown): boolean => value === null || typeof value !== 'object'
const isField = (value: unknown): boolean => isPrimitive(value) || Buffer.isBuffer(value)

/** The driver does not document these methods of its connection. Without one, statements are sent one at a time. */
const MESSAGES = ['close', 'parse', 'bind', 'describe', 'execute', 'sync'] as const

/** The driver calls these undocumented methods of a query. Pipelines are used only if its own query class has them. */
const HANDLERS = [
  'handleRowDescription',
  'handleDataRow',
  'handleCommandComplete',
  'handleError',
  'handleReadyForQuery',
] satisfies (keyof CustomQuery)[]

/** The native driver, and a client in pg's own pipeline mode, accept no custom query objects. */
function acceptsCustomQueries(client: PoolClient): boolean {
  const { connection, pipeline } = client as { connection?: Partial<Connection>; pipeline?: unknown }
  if (!connection?.stream || pipeline === true) return false
  if (MESSAGES.some((name) => typeof connection[name] !== 'function')) return false
  const { Query } = client.constructor as { Query?: { prototype: Partial<CustomQuery> } }
  if (HANDLERS.some((name) => typeof Query?.prototype[name] !== 'function')) return false
  // Before version 8.2, pg overwrites the buffer of one message with the next.
  return !('writer' in connection)
}

export const canReadBinary = (client: PoolClient, values: readonly unknown[]): boolean =>
  acceptsCustomQueries(client) && canReadRows(client.connection) && values.every(isField)

export function canPipeline(client: PoolClient, queries: readonly DriverQuery[], allowsAnySize = false): boolean {
  if (!acceptsCustomQueries(client)) return false
  const values = queries.flatMap((query) => query.values ?? [])
  if (allowsAnySize) return values.every((value) => isField(value) || value instanceof BinaryArray)
  return values.every(isPrimitive) && requestBytes(values) <= PARAMETER_BYTES_MAX
}

/** Splits queries that are too large for one pipeline. A query that cannot share a round trip is alone in its group. */
export const pipelinesOf = (client: PoolClient, queries: readonly DriverQuery[]): readonly (readonly DriverQuery[])[] =>
  chunksOf(queries, ({ values = [] }) => requestBytes(values), { size: PARAMETER_BYTES_MAX }).flatMap((chunk) =>
    canPipeline(client, chunk) ? [chunk] : chunk.map((query) => [query]),
  )

/** `readyForQuery` is private to the driver. If it is missing, no query is sent behind another. */
const isReady = (client: PoolClient): unknown => (client as { readyForQuery?: unknown }).readyForQuery

/**
 * Calls `sendFirst`, which starts one query, and then `sendNext`. Their messages share a packet. `isInFlight` says whether
 * the driver has written the first query. After an error, for example, it waits until the server is ready again.
 */
export function sendInOrder<T>(client: PoolClient, sendFirst: () => T, sendNext: (isInFlight: boolean) => void): T {
  const stream = acceptsCustomQueries(client) && isReady(client) === true ? client.connection.stream : null
  stream?.cork?.()
  try {
    const first = sendFirst()
    sendNext(stream !== null && isReady(client) === false)
    return first
  } finally {
    stream?.uncork?.()
  }
}

/** The driver's list of prepared statements is private, so pipelines use their own list and their own names. */
const preparedByClient = new WeakMap<PoolClient, Set<string>>()
const nameOf = ({ name }: DriverQuery): string => (name === undefined ? '' : `${name}_p`)

function toField(value: unknown): Fields[number] {
  if (value === null || value === undefined) return null
  return Buffer.isBuffer(value) ? value : String(value)
}

function writeQuery(connection: Connection, query: DriverQuery, isPrepared: boolean): void {
  const name = nameOf(query)
  // A pipeline that failed may have prepared the statement. Closing an unknown name is not an error.
  if (name !== '' && !isPrepared) connection.close({ type: 'S', name }, false)
  if (name === '' || !isPrepared) connection.parse({ name, text: query.text, types: [] }, false)
  const values = query.values?.map(toField) ?? []
  if (query.binaryColumns === undefined) connection.bind({ statement: name, values }, false)
  else if (connection.stream.writable) connection.stream.write(bindMessage(name, values, query.binaryColumns))
  connection.describe({ type: 'P', name: '' }, false)
  connection.execute({}, false)
}

type RowParser = (fields: Fields) => unknown

function rowParser(columns: readonly FieldDef[], types: CustomTypesConfig, isArray: boolean): RowParser {
  const parsers = columns.map(({ dataTypeID }) => types.getTypeParser(dataTypeID) as (text: string) => unknown)
  return (fields) => {
    const values = fields.map((field, index) => (typeof field === 'string' ? parsers[index]?.(field) : field))
    if (isArray) return values
    const row: Record<string, unknown> = {}
    for (const [index, { name }] of columns.entries()) row[name] = values[index]
    return row
  }
}

export type Callback<Result> = (error: Error | null, result?: Result) => void

/** The members that the driver uses. */
interface CustomQuery extends Submittable {
  /** Only tracing libraries read the text. */
  readonly text: string
  /** Set by the driver, which may wrap the caller's callback. */
  readonly callback?: Callback<readonly DriverResult[]>
  handleRowDescription(message: { readonly fields: readonly FieldDef[] }): void
  handleDataRow(message: { readonly fields: Fields }): void
  handleCommandComplete(message: { readonly text: string }): void
  handleError(error: Error): void
  handleReadyForQuery(): void
}

/** Each query must be exactly one statement. `callback` gets the first error, or one result per query. */
export function sendPipeline(
  client: PoolClient,
  queries: readonly DriverQuery[],
  types: CustomTypesConfig,
  callback: Callback<readonly DriverResult[]>,
): void {
  // With a callback, `query` does not return a promise.
  void client.query(pipelineOf(client, queries, types, callback) as DriverQuery, callback as Callback<unknown>)
}

/**
 * Sends a query while another is in flight (see `sendInOrder`). Each has its own Sync message, so each commits or fails
 * alone. The driver would wait for the first reply before it writes, so here it only gets to read the second reply.
 */
export function sendBehind(
  client: PoolClient,
  query: DriverQuery,
  types: CustomTypesConfig,
  callback: Callback<unknown>,
): void {
  const pipeline = pipelineOf(client, [query], types, callback)
  pipeline.submit(client.connection)
  const reader: CustomQuery = { ...pipeline, submit: () => {} }
  void client.query(reader as DriverQuery, callback)
}

function pipelineOf(
  client: PoolClient,
  queries: readonly DriverQuery[],
  types: CustomTypesConfig,
  callback: Callback<readonly DriverResult[]>,
): CustomQuery {
  const prepared = preparedByClient.get(client) ?? new Set<string>()
  preparedByClient.set(client, prepared)
  const names = queries.map(nameOf)
  const results: DriverResult[] = []
  let rows: unknown[] = []
  let parseRow: RowParser
  const binaryColumns = queries[0]?.binaryColumns
  let failure: Error | null = null
  // This is not a class, because tracing libraries may copy a query with the spread operator.
  return {
    text: queries.map(({ text }) => text).join(';\n'),
    submit(connection) {
      if (binaryColumns !== undefined) readRows(connection, binaryColumns, (fields) => rows.push(parseRow(fields)))
      // Custom streams may lack these methods.
      connection.stream.cork?.()
      for (const [index, query] of queries.entries())
        writeQuery(connection, query, prepared.has(nameOf(query)) || names.indexOf(nameOf(query)) < index)
      connection.sync()
      connection.stream.uncork?.()
    },
    handleRowDescription({ fields }) {
      parseRow = rowParser(fields, types, queries[results.length]?.rowMode === 'array')
    },
    handleDataRow({ fields }) {
      if (binaryColumns === undefined) rows.push(parseRow(fields))
      // `readRows` misses rows if it starts in the middle of a message, such as an unsolicited notice.
      else failure = new Error('the driver has decoded a binary row as text')
    },
    handleCommandComplete({ text }) {
      prepared.add(names[results.length] ?? '')
      // For example, `COMMIT`, `UPDATE 3` or `INSERT 0 3`.
      const [command = '', ...rest] = text.split(' ')
      results.push({ command, rowCount: Number(rest.at(-1)) || 0, rows })
      rows = []
    },
    handleError(error) {
      const reply = this.callback ?? callback
      reply(error)
    },
    handleReadyForQuery() {
      const reply = this.callback ?? callback
      reply(failure, results)
    },
  }
}
