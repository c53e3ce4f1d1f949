/**
 * Closes a connection with a TCP reset. After an ordinary close, the kernel keeps retransmitting the unsent bytes, so a
 * request that timed out would still run when the network recovers. A reset discards those bytes.
 */
import { Socket } from 'node:net'
import { RUNTIME } from '../../core/runtime.ts'

/** Node has no public way to reset a TLS socket. These private members lead to the TCP handle below it. */
interface TlsInternals {
  readonly _handle?: { readonly _parent?: { close?: unknown; readonly reset?: unknown } } | null
}

/**
 * Resets and destroys the socket. Returns false, and leaves the socket as it is, if the socket or the runtime cannot
 * reset. The caller must then close it.
 */
export function resetSocket(socket: unknown): boolean {
  // @guard timeout-resets-socket
  if (!isOpenTcp(socket)) return false
  return 'encrypted' in socket ? resetTls(socket) : resetTcp(socket)
}

/** A reset would wait for a socket that is still connecting, and fails on one that is shutting down. */
function isOpenTcp(socket: unknown): socket is Socket {
  if (!(socket instanceof Socket) || socket.connecting || socket.writableEnded || socket.destroyed) return false
  // Unix sockets and named pipes have no port.
  return Boolean(socket.remotePort)
}

function resetTcp(socket: Socket): boolean {
  try {
    socket.resetAndDestroy()
    return socket.destroyed
  } catch {
    // Not every runtime implements the method.
    return false
  }
}

function resetTls(socket: Socket): boolean {
  // Deno has the same members, but its TLS socket would never report that it has closed.
  if (RUNTIME !== 'Node') return false
  const tcp = (socket as TlsInternals)._handle?._parent
  if (typeof tcp?.reset !== 'function' || typeof tcp.close !== 'function') return false
  // Both methods close the handle and take a callback, so the TLS layer cleans up as usual.
  tcp.close = tcp.reset
  socket.destroy()
  return true
}
