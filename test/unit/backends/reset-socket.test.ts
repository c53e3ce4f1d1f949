/** Tests what the peer of each kind of socket sees after a reset. */
import { once } from 'node:events'
import { mkdtempSync, readFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect as connectWithTls, createServer as createTlsServer } from 'node:tls'
import { beforeEach, expect, onTestFinished, test } from 'vitest'
import { resetSocket } from '#dist/src/backends/shared/reset-socket.js'
import { removeFolder, requireLinux } from '../../support/platform.ts'
import { writeCertificate } from '../../support/servers/certificate.ts'
import { without } from '../../support/without.ts'

let folder: string

beforeEach(() => {
  requireLinux('TCP resets')
  folder = mkdtempSync(join(tmpdir(), 'holdfast-reset-'))
  return () => removeFolder(folder)
})

function tlsServer(): Server {
  const { key, cert } = writeCertificate(folder)
  return createTlsServer({ key: readFileSync(key), cert: readFileSync(cert) })
}

/** Starts a server that greets one client. `ending` says how the client closed the connection. */
async function listen(kind: 'tcp' | 'tls' | 'unix') {
  const server = kind === 'tls' ? tlsServer() : createServer()
  const ending = new Promise<string>((resolve) => {
    server.once(kind === 'tls' ? 'secureConnection' : 'connection', (socket: Socket) => {
      socket.on('error', (error: NodeJS.ErrnoException) => resolve(String(error.code)))
      socket.on('end', () => resolve('end'))
      socket.resume().write('hello')
    })
  })
  const path = join(folder, 'socket')
  await once(server.listen(kind === 'unix' ? { path } : { host: '127.0.0.1', port: 0 }), 'listening')
  onTestFinished(() => void server.close())
  return { path, address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port }, ending }
}

async function greeted(socket: Socket): Promise<Socket> {
  onTestFinished(() => void socket.destroy())
  await once(socket, 'data')
  return socket
}

async function expectReset(socket: Socket, ending: Promise<string>): Promise<void> {
  expect(resetSocket(await greeted(socket))).toBe(true)
  await once(socket, 'close')
  expect(await ending).toBe('ECONNRESET')
}

test('resets a TCP socket', async () => {
  const { address, ending } = await listen('tcp')
  await expectReset(connect(address), ending)
})

test('resets a TLS socket', async () => {
  const { address, ending } = await listen('tls')
  await expectReset(connectWithTls({ ...address, rejectUnauthorized: false }), ending)
})

test('resets a TCP socket that was upgraded to TLS', async () => {
  const { address, ending } = await listen('tls')
  const socket = connect(address)
  await once(socket, 'connect')
  await expectReset(connectWithTls({ socket, rejectUnauthorized: false }), ending)
})

test('leaves a Unix socket open', async () => {
  const socket = await greeted(connect((await listen('unix')).path))
  expect([resetSocket(socket), socket.destroyed]).toEqual([false, false])
})

test('leaves a socket that is shutting down to close normally', async () => {
  const { address, ending } = await listen('tcp')
  const socket = await greeted(connect(address))
  expect(resetSocket(socket.end())).toBe(false)
  expect(await ending).toBe('end')
})

test('leaves a socket open if the runtime has no reset', async () => {
  const socket = await greeted(connect((await listen('tcp')).address))
  expect([resetSocket(without(socket, 'resetAndDestroy')), socket.destroyed]).toEqual([false, false])
})

test('leaves a TLS socket open if its private handle is missing', async () => {
  const { address } = await listen('tls')
  const socket = await greeted(connectWithTls({ ...address, rejectUnauthorized: false }))
  expect([resetSocket(without(socket, '_handle')), socket.destroyed]).toEqual([false, false])
})
