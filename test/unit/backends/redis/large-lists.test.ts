/** Redis copies a job's input to read the job, and serves no other client meanwhile. So a script reads few large jobs. */
import { once } from 'node:events'
import { createConnection } from 'node:net'
import { connect, type EnqueueOptions, type Holdfast } from 'holdfast'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { Connection } from '#dist/src/backends/redis/connection/connection.js'
import { eventually } from '../../../support/event.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { silent } from '../../../support/silent.ts'

const LARGE_INPUT = 'x'.repeat(1_100_000)
const LARGE_JOBS = 12

let server: RedisServer
let hf: Holdfast
/** Newest first: small jobs, which give no sign of the large ones behind them. */
const ids: string[] = []
/** The ids of the large jobs, without their queues. */
const largeIds: string[] = []

async function add(client: Holdfast, isLarge: boolean, options: EnqueueOptions): Promise<string> {
  const { id } = await client.enqueue('task', isLarge ? LARGE_INPUT : '', options)
  if (isLarge) largeIds.push(id.slice(id.indexOf('/') + 1))
  return id
}

beforeAll(async () => {
  server = await RedisServer.start()
  hf = await connect(server.url, { logger: silent })
  for (let n = 0; n < LARGE_JOBS + 8; n += 1) ids.unshift(await add(hf, n < LARGE_JOBS, { queue: 'mixed' }))
})
afterAll(async () => {
  await hf.close()
  await server.stop()
})

/** Returns the result of `read`, and the most large jobs whose definitions one of its scripts has read. */
async function watch<T>(read: () => Promise<T>): Promise<{ result: T; largePerScript: number }> {
  const socket = createConnection(server.port, '127.0.0.1').setEncoding('latin1')
  onTestFinished(() => void socket.destroy())
  socket.write('MONITOR\r\n')
  await once(socket, 'data')
  let log = ''
  socket.on('data', (text) => (log += text))
  const result = await read()
  await server.command('ECHO', 'end-of-read')
  await eventually(() => log.includes('end-of-read'), 'the end of the log')
  const counts = log.split(/"EVAL(?:SHA)?"/i).map((script) => {
    const reads = script.match(/lua\] "HM?GET" "[^"]*defs".*/g) ?? []
    return largeIds.filter((id) => reads.some((line) => line.includes(id))).length
  })
  return { result, largePerScript: Math.max(...counts) }
}

test.each(['newest', 'oldest'] as const)(
  'lists a whole page, %s first, with one large job per script',
  async (order) => {
    const { result, largePerScript } = await watch(() => hf.list({ queue: 'mixed', order }))
    expect(result.jobs.map(({ id }) => id)).toEqual(order === 'newest' ? ids : ids.toReversed())
    expect(largePerScript).toBe(1)
  },
)

test('loads the inputs of a page with one large job per script', async () => {
  const { result, largePerScript } = await watch(() => hf.list({ queue: 'mixed', inputs: true }))
  expect(result.jobs.filter(({ input }) => input === LARGE_INPUT)).toHaveLength(LARGE_JOBS)
  expect(largePerScript).toBe(1)
})

test('finds the newest jobs of many queues with one large job per script', async () => {
  const many = await connect(server.url, { logger: silent, namespace: 'many' })
  onTestFinished(() => many.close())
  const expected: string[] = []
  for (let n = 0; n < 30; n += 1) expected.push(await add(many, n % 6 === 0, { queue: `queue${n}`, delay: '1h' }))
  const { result, largePerScript } = await watch(() => many.list())
  expect(result.jobs.map(({ id }) => id).sort()).toEqual(expected.sort())
  expect(largePerScript).toBe(1)
})

test('does not send the scripts for all large jobs of a page together', async () => {
  const { send } = Connection.prototype
  let [pending, pendingMax] = [0, 0]
  const spy = vi.spyOn(Connection.prototype, 'send').mockImplementation(function (this: Connection, ...args) {
    if (!/^EVAL/i.test(args[0])) return send.apply(this, args)
    pending += 1
    pendingMax = Math.max(pendingMax, pending)
    return send.apply(this, args).finally(() => (pending -= 1))
  })
  onTestFinished(() => spy.mockRestore())
  await hf.list({ queue: 'mixed', order: 'oldest', limit: LARGE_JOBS })
  expect(pendingMax).toBe(3)
})
