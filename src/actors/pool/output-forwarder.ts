/**
 * Forwards the stdout and stderr of a handler process to those of this process. The handler process limits its own
 * output, so the limit here covers output that bypasses its Node streams, such as that of programs started by a
 * handler. The tail of stderr is retained, because a process that aborts prints the reason there. `handler-process.ts`
 * owns the forwarder.
 */
import type { Readable } from 'node:stream'

/** The limit per attempt for both streams together. Late output of the previous attempt may count against it. */
const BYTES_MAX = 256 * 1024
const TAIL_CHARS = 4_096

export class OutputForwarder {
  #tail = ''
  #bytes = 0

  constructor(stdout: Readable | null, stderr: Readable | null) {
    stdout?.on('data', (chunk: Buffer) => this.#forward(chunk, process.stdout))
    stderr?.on('data', (chunk: Buffer) => {
      this.#tail = (this.#tail + chunk.toString('latin1')).slice(-TAIL_CHARS)
      this.#forward(chunk, process.stderr)
    })
  }

  get tail(): string {
    return this.#tail
  }

  /** Resets the limit for a new attempt. */
  begin(): void {
    this.#bytes = 0
  }

  #forward(chunk: Buffer, destination: NodeJS.WriteStream): void {
    const remainingBytes = BYTES_MAX - this.#bytes
    if (remainingBytes <= 0) return
    this.#bytes += chunk.length
    destination.write(chunk.length <= remainingBytes ? chunk : chunk.subarray(0, remainingBytes))
    if (chunk.length >= remainingBytes)
      destination.write(`\n[output truncated: this attempt wrote more than ${BYTES_MAX} bytes]\n`)
  }
}
