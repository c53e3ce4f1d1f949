/** Tests the memory report, and the documented repair of a slot whose largest key could not be moved. */
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { connect, defineJob, handle } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import type { QueueDetail } from '#dist/src/admin/api.js'
import { slotOf } from '#dist/src/backends/redis/connection/slot-map.js'
import { runInProcess } from '../../../support/cli.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'
import { silent } from '../../../support/silent.ts'
import { startThreeNodes } from './three-nodes.ts'

const PAGE = readFileSync(new URL('../../../../docs/operations/redis.md', import.meta.url), 'utf8')

test('reports a key that is too large to move, and repairs its half-moved slot as documented', async () => {
  const cluster = await startThreeNodes(0, 15_000)
  onTestFinished(() => cluster.stop())
  for (const node of cluster.nodes) await node.command('CONFIG', 'SET', 'proto-max-bulk-len', '1mb')
  const hf = await connect(cluster.url, { logger: silent })
  onTestFinished(() => hf.close())
  const job = defineJob('photo')
  const enqueue = (length: number, bytes: number) =>
    hf.enqueueMany(Array.from({ length }, () => ({ job, input: randomBytes(bytes) })))
  let runs = 0
  const handlers = [handle(job, () => ++runs)]
  await enqueue(200, 2_000)
  await hf.runUntilEmpty({ handlers })
  await enqueue(100, 20_000)

  const response = await hf.dashboard({ authorize: () => 'act' })(new Request('http://127.0.0.1/api/queues/default'))
  const { memory } = (await response.json()) as QueueDetail
  expect((memory?.backlogBytes ?? 0) / 2_000_000).toBeCloseTo(1.25, 0)
  expect((memory?.historyBytes ?? 0) / 400_000).toBeCloseTo(1.5, 0)
  const { stdout } = await runInProcess(['doctor'], { HOLDFAST_URL: cluster.url, HOLDFAST_LOG: 'silent' })
  expect(stdout).toMatch(/memory +default: backlog 2.*history/)
  expect(stdout).toMatch(/note +key size +hf:{default:default}:defs has .* too large to move/)

  const slot = slotOf('{default:default}')
  const from = await cluster.ownerOf(slot)
  const to = cluster.nodes.find((node) => node !== from) as RedisServer
  await cluster.beginMove(slot, to)
  await from.command('MIGRATE', '127.0.0.1', to.port, 'hf:{default:default}:fifo', 0, 10_000)
  const target = { TARGET_HOST: '127.0.0.1', TARGET_PORT: to.port, TARGET_ID: await to.command('CLUSTER', 'MYID') }
  const runDocumented = (node: RedisServer, start: string, key = '') => {
    const values: Record<string, unknown> = { ...target, SLOT: slot, KEY: key }
    const [name = '', ...words] = new RegExp(`${start}.*`).exec(PAGE)?.[0].split(' ') ?? []
    return node.command(name, ...words.map((word) => String(values[word] ?? word)))
  }
  await expect(runDocumented(from, 'MIGRATE TARGET', 'hf:{default:default}:defs')).rejects.toThrow(/IOERR|bulk length/)
  for (const node of cluster.nodes) await runDocumented(node, 'CONFIG SET proto-max-bulk-len')
  for (const key of (await runDocumented(from, 'CLUSTER GETKEYSINSLOT')) as string[])
    await runDocumented(from, 'MIGRATE TARGET', key)
  for (const node of [to, from]) await runDocumented(node, 'CLUSTER SETSLOT SLOT')
  expect(await from.command('CLUSTER', 'COUNTKEYSINSLOT', slot)).toBe(0)
  await hf.runUntilEmpty({ handlers })
  expect([runs, (await hf.stats()).counts.completed]).toEqual([300, 300])
})
