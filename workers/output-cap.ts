/**
 * Makes a handler's writes to stdout and stderr synchronous. Output then cannot pile up in the thread or process, and
 * survives when that is killed. `src/actors/pool/output-forwarder.ts` reads the output. This file also limits the
 * messages that a handler posts to `parentPort`, which the main thread ignores.
 */
import type { Writable } from 'node:stream'
import type { MessagePort } from 'node:worker_threads'
import type { OutputMemory } from '../src/actors/pool/output-forwarder.ts'
import { OutputPipe } from '../src/actors/pool/output-pipe.ts'
import { RUNTIME } from '../src/core/runtime.ts'

/** The limit per attempt. */
const MESSAGES_MAX = 1_000

let postedMessages = 0

export function resetMessageCount(): void {
  postedMessages = 0
}

function redirect(stream: Writable, pipe: OutputPipe, announce: () => void): void {
  // A thread's stream has no `_write` of its own, so single writes arrive here too.
  stream._writev = (chunks, onWritten): void => {
    for (const { chunk, encoding } of chunks)
      pipe.write(typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk, announce)
    onWritten()
  }
}

/** The threads of Bun and Deno keep their own streams, which are not built like those of Node. */
export function redirectThreadOutput(memory: OutputMemory, announce: () => void): void {
  if (RUNTIME !== 'Node') return
  redirect(process.stdout, new OutputPipe(memory.stdout), announce)
  redirect(process.stderr, new OutputPipe(memory.stderr), announce)
}

/** Node has no public API for this, but makes the same call for terminals, and for pipes on Windows. */
export function unbufferProcessOutput(): void {
  for (const stream of [process.stdout, process.stderr]) Reflect.get(stream, '_handle')?.setBlocking?.(true)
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
