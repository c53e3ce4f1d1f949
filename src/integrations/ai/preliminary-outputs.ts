/**
 * Thins out the preliminary outputs of a tool. Each one replaces the previous one, so a tool that yields a growing
 * message would otherwise store a quadratic number of bytes.
 */

/** A tool can emit this much at once, in addition to twice the size of its latest output. */
const BURST_BYTES = 16 * 1024
/** After that, the latest output waits until this rate allows it. */
const BYTES_PER_MS = 1
/** The rest of the job's live output is reserved for results and answers. */
const RUN_BYTES_MAX = 2 * 1024 * 1024
const CHUNK_BYTES = 100

export function toJson(output: unknown): string | undefined {
  try {
    return JSON.stringify(output ?? null)
  } catch {
    return undefined
  }
}

export class PreliminaryOutputs {
  readonly #startedAt = performance.now()
  #bytes = 0
  #timer: NodeJS.Timeout | undefined

  constructor(
    private readonly run: { preliminaryBytes: number },
    private readonly emit: (output: unknown) => Promise<unknown>,
  ) {}

  /** Skips an output that the page could not receive as JSON. */
  async add(output: unknown): Promise<void> {
    const json = toJson(output)
    if (json === undefined) return
    this.stop()
    const bytes = CHUNK_BYTES + Buffer.byteLength(json)
    const waitMs = (this.#bytes - bytes - BURST_BYTES) / BYTES_PER_MS - (performance.now() - this.#startedAt)
    if (waitMs <= 0) return await this.#send(json, bytes)
    // A failed emit also aborts the attempt.
    this.#timer = setTimeout(() => this.#send(json, bytes).catch(() => undefined), waitMs)
  }

  stop(): void {
    clearTimeout(this.#timer)
  }

  async #send(json: string, bytes: number): Promise<void> {
    if (this.run.preliminaryBytes + bytes > RUN_BYTES_MAX) return
    this.run.preliminaryBytes += bytes
    this.#bytes += bytes
    await this.emit(JSON.parse(json))
  }
}
