/**
 * Limits what a handler writes to stdout and stderr, which are forwarded to the main process. A flood of output must
 * not fill a disk or block the main event loop. It also limits the messages that a handler posts to `parentPort`, which
 * the main thread ignores. Output that bypasses Node's streams is limited, where possible, in
 * `src/actors/pool/handler-process.ts`.
 */
import type { MessagePort } from 'node:worker_threads'

/** The limit per attempt for both streams together. */
const BYTES_MAX = 64 * 1024
const TRUNCATION_NOTICE = `\n[output truncated: this attempt wrote more than ${BYTES_MAX} bytes]\n`

/** The limit per attempt. */
const MESSAGES_MAX = 1_000

let writtenBytes = 0
let postedMessages = 0

/** Resets the limits for a new attempt. */
export function beginOutput(): void {
  writtenBytes = 0
  postedMessages = 0
}

function sizeOf(chunk: unknown): number {
  if (typeof chunk === 'string') return Buffer.byteLength(chunk)
  return ArrayBuffer.isView(chunk) ? chunk.byteLength : 0
}

function cap(stream: NodeJS.WriteStream): void {
  const write = stream.write.bind(stream) as (...args: unknown[]) => boolean
  const capped = (chunk: unknown, ...rest: unknown[]): boolean => {
    const bytesBefore = writtenBytes
    writtenBytes += sizeOf(chunk)
    if (writtenBytes <= BYTES_MAX) return write(chunk, ...rest)
    const onWritten = rest.find((each) => typeof each === 'function') as (() => void) | undefined
    if (bytesBefore > BYTES_MAX) {
      if (onWritten !== undefined) process.nextTick(onWritten)
      return true
    }
    const buffer = typeof chunk === 'string' ? Buffer.from(chunk) : Buffer.from(chunk as Uint8Array)
    write(buffer.subarray(0, BYTES_MAX - bytesBefore))
    return onWritten === undefined ? write(TRUNCATION_NOTICE) : write(TRUNCATION_NOTICE, onWritten)
  }
  stream.write = capped as typeof stream.write
}

export function capOutput(): void {
  cap(process.stdout)
  cap(process.stderr)
}

/** Makes the port drop messages beyond the limit. */
export function capMessages(port: MessagePort): void {
  const post = port.postMessage.bind(port) as (...args: unknown[]) => void
  const capped = (...args: unknown[]): void => {
    postedMessages += 1
    if (postedMessages <= MESSAGES_MAX) post(...args)
  }
  port.postMessage = capped
}
