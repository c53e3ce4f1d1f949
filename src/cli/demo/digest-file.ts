/**
 * The handler of `demo.file`, which runs in a thread. It reads a file once and returns its SHA-256, sizes and counts. A
 * missing or unreadable file is a permanent error. Only Node modules are imported up front, because every thread pays
 * for each import.
 */
import { createHash } from 'node:crypto'
import { createReadStream, readFileSync, statSync } from 'node:fs'
import type { Transform } from 'node:stream'
import { finished } from 'node:stream/promises'
import { brotliCompressSync, constants, createBrotliCompress, createGzip, gzipSync } from 'node:zlib'
import type { JobContext } from '../../index.ts'
import type { FileDigest, FileInput } from './definitions.ts'
import { absolutePath } from './path.ts'

/** Files up to this size are read at once. Larger files are streamed to bound memory use. */
const WHOLE_BYTES_MAX = 4 * 1024 * 1024
/** The default quality of 11 takes 20 times as long and saves only a tenth. */
const BROTLI = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } }
const PERMANENT_CODES = new Set(['ENOENT', 'EACCES', 'EPERM', 'EISDIR', 'ENOTDIR', 'ELOOP', 'ENAMETOOLONG', 'ENXIO'])

export default async function digestFile(input: FileInput, context: JobContext): Promise<FileDigest> {
  const path = absolutePath(input.folder, input.raw ?? input.path)
  try {
    return statSync(path).size <= WHOLE_BYTES_MAX ? digestWhole(path) : await digestStream(path, context.signal)
  } catch (error) {
    if (error instanceof Error && 'code' in error && PERMANENT_CODES.has(String(error.code))) {
      const { PermanentError } = await import('../../index.ts')
      throw new PermanentError(`${input.path} cannot be read: ${String(error.code)}`, { cause: error })
    }
    throw error
  }
}

function digestWhole(path: string | Buffer): FileDigest {
  const content = readFileSync(path)
  const counter = new TextCounter()
  counter.add(content)
  return {
    sha256: createHash('sha256').update(content).digest('hex'),
    bytes: content.length,
    lines: counter.lines,
    words: counter.words,
    gzipBytes: gzipSync(content).length,
    brotliBytes: brotliCompressSync(content, BROTLI).length,
  }
}

async function digestStream(path: string | Buffer, signal: AbortSignal): Promise<FileDigest> {
  const hash = createHash('sha256')
  const counter = new TextCounter()
  const gzip = new CompressedSizeCounter(createGzip())
  const brotli = new CompressedSizeCounter(createBrotliCompress(BROTLI))
  let bytes = 0
  for await (const chunk of createReadStream(path, { signal, highWaterMark: 256 * 1024 })) {
    const part = chunk as Buffer
    hash.update(part)
    counter.add(part)
    bytes += part.length
    await Promise.all([gzip.add(part), brotli.add(part)])
  }
  const [gzipBytes, brotliBytes] = await Promise.all([gzip.end(), brotli.end()])
  return { sha256: hash.digest('hex'), bytes, lines: counter.lines, words: counter.words, gzipBytes, brotliBytes }
}

/** Counts the output bytes of a compressor and applies backpressure. */
class CompressedSizeCounter {
  readonly #stream: Transform
  #bytes = 0

  constructor(stream: Transform) {
    this.#stream = stream
    stream.on('data', (chunk: Buffer) => {
      this.#bytes += chunk.length
    })
  }

  async add(chunk: Buffer): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#stream.write(chunk, (error) => (error ? reject(error) : resolve()))
    })
  }

  async end(): Promise<number> {
    this.#stream.end()
    await finished(this.#stream)
    return this.#bytes
  }
}

const NEWLINE = 10
/** A space, or an ASCII control character from tab to carriage return. */
const isWhitespace = (byte: number): boolean => byte === 32 || (byte >= 9 && byte <= 13)

/** Counts like `wc` in the C locale: lines are newlines, and words are runs of non-whitespace bytes. */
class TextCounter {
  lines = 0
  words = 0
  #isInWord = false

  add(chunk: Buffer): void {
    for (const byte of chunk) {
      if (byte === NEWLINE) this.lines += 1
      const isWordByte = !isWhitespace(byte)
      if (isWordByte && !this.#isInWord) this.words += 1
      this.#isInWord = isWordByte
    }
  }
}
