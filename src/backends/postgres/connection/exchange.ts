/** Makes one round trip on a borrowed connection, applies a timeout and classifies any error. */
import { createHash } from 'node:crypto'
import { type CustomTypesConfig, type PoolClient, type QueryResult, types } from 'pg'
import type { Deadlines } from '../../../core/time/deadlines.ts'
import { requestBytes, Transfers } from '../../shared/transfers.ts'
import { BinaryArray } from './binary-array.ts'
import type { BinaryColumns } from './binary-rows.ts'
import { bytesReadBy } from './driver-socket.ts'
import { type ClassifiedError, classifyError, type Stage, timedOut } from './errors.ts'
import {
  type Callback,
  canReadBinary,
  type DriverQuery,
  type DriverResult,
  sendBehind,
  sendPipeline,
} from './pipeline.ts'
import type { Wiring } from './wiring.ts'

/** A statement to send. It is prepared on the server unless `isOnce` is set. */
export interface Prepared {
  readonly name: string
  readonly text: string
  /**
   * Whether the statement claims jobs. After a failover or restart, it waits for the change listeners, so that existing
   * leases are renewed before more jobs are claimed.
   */
  readonly isClaiming?: boolean
  /** Whether the statement writes. If a later statement of the operation fails, the operation is partly applied. */
  readonly isWriting?: boolean
  /**
   * Whether the statement is sent without being prepared. If it has no parameters, the text may contain several
   * statements, and no rows are returned for them.
   */
  readonly isOnce?: boolean
  /** Whether the server must not keep this single statement. Unlike with `isOnce`, it can share a round trip. */
  readonly isUnnamed?: boolean
  /** Whether the statement sets its own lock timeout. It is not retried when that expires. */
  readonly hasLockTimeout?: boolean
}

/** Carries a classified error up to the code that decides whether to retry or discard the connection. */
export class StatementFailure extends Error {
  constructor(readonly classified: ClassifiedError) {
    super(classified.error.message)
  }
}

export interface ExchangeOptions {
  readonly server: string
  readonly ownsConnections: boolean
  readonly deadlines: Deadlines
  readonly wiring: Wiring
}

const namesByText = new Map<string, string>()
/**
 * Bounds the cache of names in case an application generates many different texts. A store has far fewer statements.
 */
const NAMES_MAX = 1000

/** Derives the name from the text, so that different versions never use one name for different statements. */
export function preparedName({ text }: Prepared): string {
  let name = namesByText.get(text)
  if (name === undefined) {
    name = `holdfast_${createHash('sha1').update(text).digest('hex').slice(0, 20)}`
    if (namesByText.size < NAMES_MAX) namesByText.set(text, name)
  }
  return name
}

/** A statement that times out with this much data marks the link as slow, for `SLOW_LINK_MS`. */
const SLOW_LINK_BYTES = 2 * 1024 * 1024
const SLOW_LINK_MS = 600_000

/** The driver's error when the `query_timeout` of the application's pool expires. It has no code. */
const DRIVER_TIMEOUT = 'Query read timeout'

/** The native driver, which has no `connection`, sends every parameter as text. */
function driverValuesOf(client: object, { values = [] }: DriverQuery): unknown[] {
  return values.map((value) => {
    if (!(value instanceof BinaryArray)) return value
    return 'connection' in client ? value.toBinary() : value.toLiteral()
  })
}

/** Shorter values cost little as hex. */
const LARGE_VALUE_BYTES = 16 * 1024

/** Claims return arrays, whose last column is the binary input. */
function endsWithLargeBytes(row: unknown): boolean {
  const value: unknown = Array.isArray(row) ? row.at(-1) : null
  return Buffer.isBuffer(value) && value.length >= LARGE_VALUE_BYTES
}

export class Exchange {
  /** The columns of the statements that have returned large bytes, by their text. */
  private readonly binaryColumns = new Map<string, BinaryColumns>()
  private readonly timedOutRequests = new WeakMap<PoolClient, number>()
  private slowUntil: number | null = null

  constructor(private readonly options: ExchangeOptions) {}

  /** True if the server's timeouts, which include the time on the network, recently interrupted a large transfer. */
  get isLinkSlow(): boolean {
    return this.slowUntil !== null && this.options.wiring.clock.monotonic() < this.slowUntil
  }

  /** Returns when the connection sent a request that has timed out, or undefined if none has. */
  timedOutRequestAt(client: PoolClient): number | undefined {
    return this.timedOutRequests.get(client)
  }

  /** Rejects with StatementFailure. */
  send(client: PoolClient, query: DriverQuery, stage: Stage): Promise<QueryResult> {
    const values = driverValuesOf(client, query)
    return this.roundTrip(client, values, stage, (onReply) =>
      client.query({ ...query, values, types: COLUMN_TYPES }, onReply),
    )
  }

  /** Like `send`, but once a statement has returned large bytes, its later replies carry them without hex. */
  async sendStatement(client: PoolClient, query: DriverQuery, stage: Stage): Promise<DriverResult> {
    // The application's connections may be in the middle of a notification, where `readRows` cannot start.
    if (!this.options.ownsConnections) return this.send(client, query, stage)
    const binaryColumns = this.binaryColumns.get(query.text)
    if (binaryColumns !== undefined) return this.sendBinary(client, query, stage, binaryColumns)
    const result = await this.send(client, query, stage)
    if (query.rowMode === 'array' && result.rows?.some(endsWithLargeBytes)) {
      const columns = result.fields.map(({ dataTypeID }) => dataTypeID === BYTEA)
      this.binaryColumns.set(query.text, columns)
    }
    return result
  }

  private sendBinary(
    client: PoolClient,
    query: DriverQuery,
    stage: Stage,
    binaryColumns: BinaryColumns,
  ): Promise<DriverResult> {
    const values = driverValuesOf(client, query)
    if (!canReadBinary(client, values)) return this.send(client, { ...query, values }, stage)
    const queries = [{ ...query, values, binaryColumns }]
    return this.roundTrip<DriverResult>(client, values, stage, (onReply) =>
      sendPipeline(client, queries, COLUMN_TYPES, (error, results) => onReply(error, results?.[0])),
    )
  }

  /** Sends queries for which `canPipeline` is true. `stage` is that of the last one. Rejects with StatementFailure. */
  sendAll(client: PoolClient, queries: readonly DriverQuery[], stage: Stage): Promise<readonly DriverResult[]> {
    const sent = queries.map((query) => ({ ...query, values: driverValuesOf(client, query) }))
    const values = sent.flatMap((query) => query.values)
    return this.roundTrip(client, values, stage, (onReply) => sendPipeline(client, sent, COLUMN_TYPES, onReply))
  }

  /** Sends a statement with primitive values behind the one in flight. Rejects with StatementFailure. */
  async sendBehind(client: PoolClient, statement: Prepared, values: readonly unknown[]): Promise<void> {
    const query = { text: statement.text, name: preparedName(statement), values: [...values] }
    await this.roundTrip(client, [], 'statement', (onReply) => sendBehind(client, query, COLUMN_TYPES, onReply))
  }

  private roundTrip<Result>(
    client: PoolClient,
    values: readonly unknown[],
    stage: Stage,
    start: (onReply: Callback<Result>) => void,
  ): Promise<Result> {
    const { server, deadlines, wiring } = this.options
    const { clock, timers, slowLink } = wiring
    const { answerMs, statementMs } = wiring.limits
    const sentAt = clock.monotonic()
    const readBefore = bytesReadBy(client)
    let readAtCheck = readBefore
    const transfers = new Transfers(clock)
    transfers.startUpload(values)
    return new Promise((resolve, reject) => {
      let isSettled = false
      const fail = (thrown: unknown): void => {
        isSettled = true
        const bytes = requestBytes(values) + bytesReadBy(client) - readBefore
        if (bytes >= SLOW_LINK_BYTES && clock.monotonic() - sentAt >= statementMs) {
          this.slowUntil = clock.monotonic() + SLOW_LINK_MS
          // The retry needs time to reach its own first extension.
          slowLink?.extendBy(answerMs)
        }
        reject(new StatementFailure(classifyError(thrown, server, stage)))
      }
      const expire = (): void => {
        if (isSettled) return
        const extensionMs = transfers.extensionMs(answerMs, bytesReadBy(client) - readAtCheck)
        if (extensionMs === 0) {
          this.timedOutRequests.set(client, sentAt)
          fail(timedOut(server, answerMs, stage))
          return
        }
        readAtCheck = bytesReadBy(client)
        deadline = deadlines.add(extensionMs, () => timers.defer(expire))
        slowLink?.extendBy(extensionMs)
      }
      // After an event loop stall, the timer fires before a reply that arrived in time is read. Deferring lets I/O run
      // first.
      let deadline = deadlines.add(answerMs, () => timers.defer(expire))
      start((error, result) => {
        deadlines.delete(deadline)
        if (isSettled) return
        isSettled = true
        if (error?.message === DRIVER_TIMEOUT) this.timedOutRequests.set(client, sentAt)
        if (error) fail(error)
        else resolve(result as Result)
      })
    })
  }

  /** Sends fixed SQL without parameters. */
  command(client: PoolClient, text: string, stage: Stage): Promise<QueryResult> {
    return this.send(client, { text }, stage)
  }
}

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

/**
 * Passed as `types` with every query, so that the type parsers of the application do not apply. JSON stays text,
 * because the codec parses it.
 */
export const COLUMN_TYPES: CustomTypesConfig = {
  getTypeParser: (oid: number): never => (PARSERS[oid] ?? asText) as never,
}
