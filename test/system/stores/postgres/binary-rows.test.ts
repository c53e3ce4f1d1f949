/** Tests that large bytes travel without hex, and that the connection stays usable for the driver. */
import { randomBytes } from 'node:crypto'
import { Socket } from 'node:net'
import { connect, defineJob, handle } from 'holdfast'
import { Pool } from 'pg'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import { eventually } from '../../../support/event.ts'
import { failureOf } from '../../../support/failure-of.ts'
import { fc } from '../../../support/fast-check.ts'
import { open, statement } from '../../../support/postgres/opening.ts'
import { TransactionPooler } from '../../../support/servers/pooler.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { silent } from '../../../support/silent.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())

const LARGE = randomBytes(300_000)
const SELECT = statement(
  `SELECT 6 / ($1::int - n), $2::text, pg_notify('news', ''), $3::bytea FROM generate_series(1, 2) AS n`,
)

/** Passes the chunks that the server sends through `link.split`. */
function watchSockets() {
  const link = { sockets: [] as Socket[], split: (chunk: Buffer, _socket: Socket): readonly Buffer[] => [chunk] }
  const { push } = Socket.prototype
  Socket.prototype.push = function (this: Socket, chunk: Buffer | null): boolean {
    if (chunk === null || this.remotePort !== server.port) return push.call(this, chunk)
    if (!link.sockets.includes(this)) link.sockets.push(this)
    for (const part of link.split(chunk, this)) push.call(this, part)
    return true
  }
  onTestFinished(() => void Reflect.deleteProperty(Socket.prototype, 'push'))
  const total = (field: 'bytesRead' | 'bytesWritten') => link.sockets.reduce((sum, socket) => sum + socket[field], 0)
  return { link, total }
}

/** The first large reply makes the later replies binary. */
async function openBinary(where: Parameters<typeof open>[0] = server.url) {
  const db = await open(where)
  const select = async (...values: unknown[]) => (await db.query(SELECT, values, 'array')).rows as unknown[][]
  const expectIntact = async () => expect(LARGE.equals((await select(3, '', LARGE))[1]?.[3] as Buffer)).toBe(true)
  await expectIntact()
  return { db, select, expectIntact }
}

it('sends inputs and outputs, and receives inputs, at their own size', async () => {
  const { total } = watchSockets()
  const hf = await connect(server.url, { logger: silent })
  onTestFinished(() => hf.close())
  const echo = defineJob<Buffer, Buffer>('echo')
  async function run() {
    const job = await hf.enqueue(echo, LARGE)
    await hf.runUntilEmpty({ handlers: [handle(echo, (bytes) => bytes)] })
    return job
  }
  await run()
  const [read, written] = [total('bytesRead'), total('bytesWritten')]
  const job = await run()
  expect((total('bytesRead') - read) / LARGE.length).toBeLessThan(1.5)
  expect((total('bytesWritten') - written) / LARGE.length).toBeLessThan(2.5)
  expect(LARGE.equals((await job.result()) as Buffer)).toBe(true)
})

it('reads rows however they are split, also between other messages', async () => {
  const { link } = watchSockets()
  const { db, select } = await openBinary()
  await db.query(statement('LISTEN news'), [])
  const texts = fc.constantFrom(null, '', 'é 漢字')
  const values = fc.option(fc.uint8Array({ maxLength: 200, size: 'max' }).map((bytes) => Buffer.from(bytes)))
  await fc.assert(
    fc.asyncProperty(fc.integer({ min: 1, max: 40 }), texts, values, async (size, text, bytes) => {
      link.split = (chunk) =>
        Array.from({ length: Math.ceil(chunk.length / size) }, (_, n) => chunk.subarray(n * size, (n + 1) * size))
      expect(await select(3, text, bytes)).toEqual([3, 6].map((number) => [number, text, '', bytes]))
    }),
  )
})

it("does not disturb a notification that is in flight on the application's pool", async () => {
  const { link } = watchSockets()
  const pool = new Pool({ connectionString: server.url, max: 1 }).on('error', () => {})
  onTestFinished(() => pool.end())
  const payloads: unknown[] = []
  pool.on('connect', (client) => client.on('notification', ({ payload }) => payloads.push(payload)))
  await pool.query('LISTEN orders')
  const { expectIntact } = await openBinary(locationOfPool(pool))
  let tail: Buffer | undefined
  link.split = (chunk, socket) => {
    if (socket !== link.sockets[0]) return [chunk]
    tail = chunk.subarray(-8)
    return [chunk.subarray(0, -8)]
  }
  await (await open(server.url)).query(statement(`NOTIFY orders, 'order 17 was paid'`), [])
  const withheld = [await eventually(() => tail, 'the start of the notification')]
  link.split = (chunk) => [...withheld.splice(0), chunk]
  await expectIntact()
  expect(payloads).toEqual(['order 17 was paid'])
})

it.each(['hex', 'escape'])('keeps a connection with %s output after an error between two rows', async (format) => {
  const { link } = watchSockets()
  const { db, select, expectIntact } = await openBinary(
    server.urlOf({ parameters: { options: `--bytea_output=${format}` } }),
  )
  expect(await failureOf(select(2, '', LARGE))).toMatchObject({ sqlState: '22012' })
  await expectIntact()
  expect((await db.query(statement('SELECT 1 AS n'), [])).rows).toEqual([{ n: 1 }])
  expect(link.sockets.map((socket) => socket.listenerCount('data'))).toEqual([1])
})

it('reports an unknown outcome if the connection breaks inside a row', async () => {
  const { link } = watchSockets()
  const { select, expectIntact } = await openBinary()
  link.split = (chunk, socket) => {
    if (socket !== link.sockets[0]) return [chunk]
    process.nextTick(() => socket.destroy())
    return [chunk.subarray(0, 1_000)]
  }
  expect(await failureOf(select(3, '', LARGE))).toMatchObject({ outcome: 'unknown' })
  await expectIntact()
})

it('leaves the chunks alone if a tracing library also listens to the socket', async () => {
  const { link } = watchSockets()
  const { expectIntact } = await openBinary()
  const chunks: Buffer[] = []
  link.sockets[0]?.on('data', (chunk: Buffer) => chunks.push(chunk))
  await expectIntact()
  expect(Buffer.concat(chunks).includes(LARGE.toString('hex'))).toBe(true)
})

it('works behind a transaction pooler that it has yet to detect', async () => {
  const pooler = await TransactionPooler.start({ upstream: server.port, connections: 3 })
  onTestFinished(() => pooler.close())
  const { expectIntact } = await openBinary(server.urlOf({ port: pooler.port }))
  for (let round = 0; round < 6; round += 1) await expectIntact()
})
