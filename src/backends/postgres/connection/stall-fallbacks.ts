/**
 * Lets a `pg` client connect while handlers occupy every thread of libuv's pool. The driver uses that pool for the host
 * name, the password file and SCRAM. It still starts each of these steps, and a fallback finishes a step that stalls.
 *
 * The driver has no options for this, so the fallbacks wrap private methods of one client. A client of another shape,
 * such as that of `pg-native`, is left unchanged.
 */
import { Socket } from 'node:net'
import { TLSSocket } from 'node:tls'
import type { Client } from 'pg'
import { systemTimers } from '../../../core/clock.ts'
import { lookupHost, POOL_STALL_MS } from '../../shared/host-lookup.ts'
import { readPasswordFile } from './password-file.ts'
import { proveScram } from './scram.ts'

interface ClientInternals {
  password: unknown
  saslSession?: { response: string; message: string }
  readonly connection?: {
    readonly stream: unknown
    sendSCRAMClientFinalMessage(response: string): void
  }
  _getPassword?(...args: unknown[]): unknown
  _handleAuthSASLContinue?(message?: { readonly data?: unknown }, ...rest: unknown[]): unknown
}

/** Call this before the client connects, and never on a client that the application can use. */
export function withStallFallbacks(client: Client): Client {
  const internals = client as unknown as ClientInternals
  const stream = internals.connection?.stream
  if (!(stream instanceof Socket)) return client
  addLookup(stream)
  addPasswordFile(internals, () => readPasswordFile(client))
  addScram(internals)
  return client
}

function addLookup(socket: Socket): void {
  // A socket from the application's `stream` option may connect in its own way.
  if (socket.connect !== Socket.prototype.connect) return
  Object.assign(socket, {
    connect: (...args: unknown[]): unknown => {
      const [port, host, ...rest] = args
      const withLookup = typeof host === 'string' ? [{ port: Number(port), host, lookup: lookupHost }, ...rest] : args
      return Reflect.apply(Socket.prototype.connect, socket, withLookup)
    },
  })
}

/** Schedules `fallback`. The returned function cancels it, and returns false if the step has already finished. */
function onStall(fallback: () => void): () => boolean {
  let isFinished = false
  const timer = systemTimers.set(fallback, POOL_STALL_MS, true)
  return () => {
    systemTimers.clear(timer)
    const isFirst = !isFinished
    isFinished = true
    return isFirst
  }
}

function addPasswordFile(client: ClientInternals, read: () => string | null): void {
  const { _getPassword: getPassword } = client
  if (typeof getPassword !== 'function' || client.password !== null) return
  client._getPassword = (...args) => {
    const [done] = args
    if (args.length !== 1 || typeof done !== 'function' || done.length > 0) return getPassword.apply(client, args)
    const finish = onStall(() => {
      client.password = read()
      if (client.password !== null && finish()) done()
    })
    return getPassword.call(client, () => {
      if (finish()) done()
    })
  }
}

function addScram(client: ClientInternals): void {
  const { _handleAuthSASLContinue: answerChallenge, connection } = client
  if (typeof answerChallenge !== 'function' || typeof connection?.sendSCRAMClientFinalMessage !== 'function') return
  client._handleAuthSASLContinue = async (message, ...rest) => {
    const { stream } = connection
    const { saslSession: session, password } = client
    const serverFirst = message?.data
    const answerUnaided = (): unknown => answerChallenge.call(client, message, ...rest)
    if (typeof session?.response !== 'string' || typeof serverFirst !== 'string' || typeof password !== 'string')
      return answerUnaided()
    const send = (result: { readonly response: string }): void => {
      if (!finish()) return
      Object.assign(session, result, { message: 'SASLResponse' })
      connection.sendSCRAMClientFinalMessage(result.response)
    }
    // The copy below may be the cause of an error. If it is not, the driver fails again, and reports the error itself.
    const fail = (): unknown => finish() && answerUnaided()
    // The driver validates the challenge before it uses the pool, so the fallback never sees an invalid one. The driver
    // also checks the server's signature afterwards.
    const finish = onStall(() => {
      try {
        const certificate = stream instanceof TLSSocket ? stream.getPeerCertificate()?.raw : undefined
        const proof = proveScram({ password, clientFirst: session.response, serverFirst, certificate })
        if (proof !== null) send(proof)
      } catch {
        fail()
      }
    })
    // The driver works on a copy, so that its late result cannot disturb a connection that is already in use.
    const copy = { ...session }
    const relay = { stream, emit: fail, sendSCRAMClientFinalMessage: () => send(copy) }
    const standIn: unknown = Object.create(client, { saslSession: { value: copy }, connection: { value: relay } })
    try {
      return await answerChallenge.call(standIn, message, ...rest)
    } catch {
      return fail()
    }
  }
}
