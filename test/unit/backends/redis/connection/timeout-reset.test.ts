/** Tests how a connection ends, as a relay in front of the server sees it. */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { failureOf } from '../../../../support/failure-of.ts'
import { open } from '../../../../support/redis/opening.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'

async function connectThroughRelay() {
  const server = await RedisServer.start()
  onTestFinished(() => server.stop())
  const endings: Promise<string>[] = []
  const relay = createServer((socket) => {
    const upstream = connect(server.port, '127.0.0.1').on('error', () => {})
    socket.pipe(upstream).pipe(socket)
    endings.push(
      once(socket, 'end').then(
        () => 'end',
        ({ code }) => code,
      ),
    )
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void relay.close())
  const store = await open(`redis://127.0.0.1:${(relay.address() as AddressInfo).port}`)
  return { server, store, ending: endings.at(-1) }
}

test('resets the socket of a command that timed out', async () => {
  const { server, store, ending } = await connectThroughRelay()
  await server.pause()
  expect(await failureOf(store.command('INCR', 'n', ['n']))).toMatchObject({ code: 'STORE_TIMEOUT' })
  expect(await ending).toBe('ECONNRESET')
})

test('closes the socket normally in close()', async () => {
  const { store, ending } = await connectThroughRelay()
  await store.close()
  expect(await ending).toBe('end')
})
