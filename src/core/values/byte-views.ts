/** Avoids copies of large byte arrays. Their garbage is costly: every few megabytes of it start a full collection. */
import { MessageChannel, type MessagePort } from 'node:worker_threads'
import { RUNTIME } from '../runtime.ts'

/** True if the view covers nearly all of its memory, so that retaining or cloning it wastes little. */
const fillsMemory = ({ buffer, byteLength }: Uint8Array): boolean => byteLength >= 0.9 * buffer.byteLength

/** Returns the bytes as a plain Uint8Array. They are copied only if they are a small part of a larger buffer. */
export const compactBytes = (bytes: Uint8Array): Uint8Array =>
  fillsMemory(bytes) ? new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength) : new Uint8Array(bytes)

/** Memory that is transferred to a closed port is freed. Node 20 has no `ArrayBuffer.prototype.transfer`. */
let closedPort: MessagePort | null = null

/** Frees memory that nothing will read again. A view that shares its memory is left to the garbage collector. */
export function freeBytes(views: readonly Uint8Array[]): void {
  // Other runtimes may reuse the buffers of a socket.
  if (RUNTIME !== 'Node') return
  if (closedPort === null) {
    closedPort = new MessageChannel().port1
    closedPort.close()
  }
  const memory = views.filter(({ buffer, byteLength }) => byteLength === buffer.byteLength).map(({ buffer }) => buffer)
  closedPort.postMessage(null, memory as ArrayBuffer[])
}
