/**
 * Receives `bytea` columns as bytes. As hex, they take twice the bandwidth and several more copies. The driver requests one
 * format for all columns and decodes every field as UTF-8, so this module writes the Bind message and reads the rows.
 * Like pg-copy-streams, it borrows the socket's `data` listener for one query. It must start between two messages, so it
 * is only for Holdfast's own pool, whose connections never listen for notifications.
 *
 * https://www.postgresql.org/docs/current/protocol-message-formats.html
 */
import { Socket } from 'node:net'
import type { Connection } from 'pg'
import { RUNTIME } from '../../../core/runtime.ts'
import { freeBytes } from '../../../core/values/byte-views.ts'

/** For each column of a result, whether it travels as bytes. */
export type BinaryColumns = readonly boolean[]
export type Fields = readonly (string | Buffer | null)[]
type ChunkListener = (chunk: Buffer) => void

const BIND = 0x42
const DATA_ROW = 0x44
const LENGTH_BYTES = 4
/** A message starts with its type and its length. The length counts itself. */
const HEADER_BYTES = 1 + LENGTH_BYTES
const NULL_LENGTH = -1

/**
 * The chunks are freed after use, so they must come from Node, and only the driver may listen for them. The driver's
 * private `readyForQuery` event returns the socket to it.
 */
export function canReadRows(connection: Connection): boolean {
  const { stream } = connection
  if (RUNTIME !== 'Node' || !(stream instanceof Socket) || stream.listenerCount('data') !== 1) return false
  return typeof connection.listenerCount === 'function' && connection.listenerCount('readyForQuery') > 0
}

/** Binds the unnamed portal. `statement` must be ASCII. */
export function bindMessage(statement: string, values: Fields, columns: BinaryColumns): Buffer {
  const names = `\0${statement}\0`
  const beforeValues = [values.length, ...values.map((value) => Number(Buffer.isBuffer(value))), values.length]
  const afterValues = [columns.length, ...columns.map(Number)]
  let size = HEADER_BYTES + names.length + 2 * (beforeValues.length + afterValues.length)
  for (const value of values) size += LENGTH_BYTES + Buffer.byteLength(value ?? '')
  const message = Buffer.allocUnsafe(size)
  let offset = message.writeInt32BE(size - 1, message.writeUInt8(BIND))
  offset += message.write(names, offset)
  for (const number of beforeValues) offset = message.writeInt16BE(number, offset)
  for (const value of values) offset = writeField(message, value, offset)
  for (const number of afterValues) offset = message.writeInt16BE(number, offset)
  return message
}

/** Writes the length and the bytes of a value, and returns the next offset. */
export function writeField(target: Buffer, value: string | Uint8Array | null, offset: number): number {
  if (value === null) return target.writeInt32BE(NULL_LENGTH, offset)
  if (typeof value !== 'string') target.set(value, offset + LENGTH_BYTES)
  const length = typeof value === 'string' ? target.write(value, offset + LENGTH_BYTES) : value.length
  return target.writeInt32BE(length, offset) + length
}

function fieldsOf(row: Buffer, columns: BinaryColumns): Fields {
  let offset = 2
  const fields = columns.map((isBinary) => {
    const length = row.readInt32BE(offset)
    const start = offset + LENGTH_BYTES
    offset = start + Math.max(0, length)
    if (length === NULL_LENGTH) return null
    return isBinary ? row.subarray(start, offset) : row.toString('utf8', start, offset)
  })
  if (offset !== row.length) throw new Error('a row does not have the expected columns')
  return fields
}

/** Takes the rows out of the server's messages, and passes all other bytes to the driver in their order. */
class RowReader {
  isFinished = false
  private readonly header = Buffer.alloc(HEADER_BYTES)
  private headerBytes = 0
  /** The bytes that the body of the current message still lacks. */
  private missingBytes = 0
  private row: Buffer | null = null

  constructor(
    private readonly toDriver: ChunkListener,
    private readonly onRow: ChunkListener,
  ) {}

  read(chunk: Buffer): void {
    const isInsideRow = this.row !== null && chunk.length <= this.missingBytes
    let rest = chunk
    while (rest.length > 0 && !this.isFinished) {
      const part = rest.subarray(0, this.missingBytes || HEADER_BYTES - this.headerBytes)
      rest = rest.subarray(part.length)
      if (this.missingBytes === 0) this.readHeader(part)
      else this.readBody(part)
      if (this.header[0] !== DATA_ROW) this.toDriver(part)
    }
    if (rest.length > 0) this.toDriver(rest)
    if (isInsideRow) freeBytes([chunk])
  }

  private readHeader(part: Buffer): void {
    this.headerBytes += part.copy(this.header, this.headerBytes)
    if (this.headerBytes < HEADER_BYTES) return
    this.headerBytes = 0
    this.missingBytes = this.header.readInt32BE(1) - LENGTH_BYTES
    if (this.missingBytes < 0) throw new Error('a message has an invalid length')
    if (this.header[0] === DATA_ROW) this.row = Buffer.allocUnsafe(this.missingBytes)
  }

  private readBody(part: Buffer): void {
    const { row } = this
    row?.set(part, row.length - this.missingBytes)
    this.missingBytes -= part.length
    if (row === null || this.missingBytes > 0) return
    this.row = null
    this.onRow(row)
  }
}

/** Reads the rows of the query that is being submitted. An invalid message closes the connection. */
export function readRows(connection: Connection, columns: BinaryColumns, onRow: (fields: Fields) => void): void {
  const { stream } = connection
  const [driverListener] = stream.listeners('data') as [ChunkListener]
  const reader = new RowReader(driverListener, (row) => onRow(fieldsOf(row, columns)))
  const listener: ChunkListener = (chunk) => {
    try {
      if (!stream.destroyed) reader.read(chunk)
    } catch (error) {
      stream.destroy(error as Error)
    }
  }
  stream.on('data', listener).off('data', driverListener)
  // This event also follows an error. The driver's own listener for it submits the next query.
  connection.prependOnceListener('readyForQuery', () => {
    reader.isFinished = true
    stream.on('data', driverListener).off('data', listener)
  })
}
