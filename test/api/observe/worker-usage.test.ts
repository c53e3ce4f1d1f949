/** Tests what workers report about their load, and how `explain`, metrics and the CLI use it. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { connect, defineJob, type Handler, handle, inThread, type JobHandle, type WorkerOptions } from 'holdfast'
import { Registry } from 'prom-client'
import { describe, expect, it, onTestFinished } from 'vitest'
import { delay } from '#dist/src/core/clock.js'
import { cliOnFile, temporaryFolder } from '../../support/cli.ts'
import { eventually } from '../../support/event.ts'
import { valueIn } from '../../support/observe/exposition.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const [big, small, plain] = [defineJob<number>('big'), defineJob<number>('small'), defineJob<number>('plain')]
const folder = temporaryFolder()
const HOUR = 3_600_000

function stage() {
  const { client, world, process, warnings } = virtualClient(() => ({}))
  const settled = async <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  const sleep = (ms: number) => delay(ms, process)
  const start = (id: string, handlers: Handler[], options: Partial<WorkerOptions> = {}) =>
    settled(client.worker({ id, handlers, concurrency: 10, ...options }))
  const add = (job: typeof big, ms = HOUR) => settled(client.enqueue(job, ms))
  /** Lets every worker send a heartbeat first. */
  const explain = async ({ id }: JobHandle) => settled(sleep(6_000).then(() => client.explain(id)))
  onTestFinished(() => settled(client.close({ deadline: 0 })))
  return { client, settled, sleep, start, add, explain, warnings }
}

describe('a heartbeat', () => {
  it('reports resources and handler limits at once after a resize, and measures nothing in virtual time', async () => {
    const { client, settled, sleep, start, add } = stage()
    const handlers = [handle(big, sleep, { needs: { cpu: 1.5, gpu: 1 }, concurrency: 2 }), handle(plain, sleep)]
    const worker = await start('w', handlers, { resources: { cpu: 4, gpu: ['0', '1'] } })
    await add(big)
    await settled(sleep(100))
    // The second call finds the heartbeat of the first in flight.
    await settled(Promise.all([worker.resize({ resources: { cpu: 8 } }), worker.resize({ handlers: { big: 1 } })]))
    await settled(sleep(100))
    const [seen] = await settled(client.workers())
    expect(seen?.resources).toEqual([
      { name: 'cpu', capacity: 8, used: 1.5 },
      { name: 'gpu', capacity: 2, used: 1 },
    ])
    expect(seen?.limitedHandlers).toEqual([
      { type: 'big', running: 1, concurrency: 1, needs: { cpu: 1.5, gpu: 1 }, shortage: { resource: null } },
    ])
    expect(Object.keys(seen ?? {}).filter((key) => /memory|cpu|pools/i.test(key))).toEqual([])
  })

  it('stays small with many handlers, and keeps those that cannot start a job', async () => {
    const { client, sleep, settled, start, add, explain } = stage()
    const idle = Array.from({ length: 500 }, (_, n) => handle(defineJob(`idle-${n}`), () => {}, { concurrency: 1 }))
    await start('w', [...idle, handle(big, sleep, { concurrency: 1 })])
    await add(big)
    expect((await explain(await add(big))).blockers).toMatchObject([{ kind: 'no_capacity' }])
    const [seen] = await settled(client.workers())
    expect(JSON.stringify(seen?.limitedHandlers).length).toBeLessThanOrEqual(8_192)
  })
})

describe('explain', () => {
  it('names what each worker lacks', async () => {
    const { sleep, start, add, explain } = stage()
    await start('a', [handle(big, sleep, { needs: { cpu: 3 } })], { resources: { cpu: 4 } })
    await start('b', [handle(big, sleep, { concurrency: 1 })])
    await start('c', [handle(big, sleep)], { concurrency: 1 })
    for (let count = 0; count < 3; count += 1) await add(big)
    const job = await add(big)
    const { blockers, summary, suggestedAction } = await explain(job)
    const shortages = [
      { workerId: 'a', resource: 'cpu' },
      { workerId: 'b', resource: null },
    ]
    expect(blockers).toMatchObject([{ kind: 'no_capacity', shortages: expect.arrayContaining(shortages) }])
    expect(summary).toContain('it needs 3 cpu, and a has 3 of 4 in use')
    expect(summary).toContain('on b, the big handler is at its concurrency of 1')
    expect(summary).toContain('the other worker has no free slot')
    expect(suggestedAction).toContain('resources')
  })

  it('reports no shortage if another worker has room', async () => {
    const { client, settled, sleep, start, add, explain } = stage()
    await start('a', [handle(big, sleep, { concurrency: 1 })])
    await add(big)
    await settled(sleep(100).then(() => client.pause('default')))
    await start('b', [handle(big, sleep, { concurrency: 1 })])
    expect((await explain(await add(big))).blockers.map(({ kind }) => kind)).toEqual(['paused'])
  })

  it('names the bigger job for which a resource is reserved', async () => {
    const { settled, sleep, start, add, explain } = stage()
    const handlers = [handle(big, sleep, { needs: { cpu: 4 } }), handle(small, sleep, { needs: { cpu: 1 } })]
    await start('w', handlers, { resources: { cpu: 4 } })
    for (const job of [small, big, small]) await add(job).then(() => settled(sleep(1_000)))
    const { summary } = await explain(await add(small))
    expect(summary).toContain('it needs 1 cpu, which w has reserved for a bigger big job')
  })

  it.each([
    [small, true],
    [plain, false],
  ])('detects a handler that holds the resource of the job that it awaits (%#)', async (awaited, isDeadlock) => {
    const { client, settled, sleep, start, add, explain, warnings } = stage()
    const jobs: JobHandle[] = []
    const wait = async (): Promise<void> => {
      jobs.push(await client.enqueue(awaited, 0))
      await jobs[0]?.result()
    }
    const needs = { cpu: 1 }
    await start('w', [handle(big, wait, { needs }), handle(small, sleep, { needs })], { resources: needs })
    await add(big)
    await settled(sleep(1_000))
    const kinds = (await explain(jobs[0] as JobHandle)).blockers.map(({ kind }) => kind)
    expect(kinds).toEqual(isDeadlock ? ['slots_waiting', 'no_capacity'] : ['no_handler'])
    expect(warnings.some(({ code }) => code === 'SLOTS_WAITING')).toBe(isDeadlock)
    expect((await settled(client.health())).ok).toBe(!isDeadlock)
  })
})

/** Runs a program that uses 300 ms of CPU time, and then keeps 100 MiB until the attempt is aborted. */
const MODULE = `
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
export default async (_, ctx) => {
  execFileSync(process.execPath, ['-e', 'while (process.cpuUsage().user < 300_000);'])
  const kept = Buffer.alloc(100 * 2 ** 20, 1)
  await ctx.progress('ready')
  await once(ctx.signal, 'abort')
  return kept.length
}`

it('reports the memory, CPU and pools of real processes in the worker list, the CLI and metrics', async () => {
  const module = join(folder, 'heavy.mjs')
  writeFileSync(module, MODULE)
  const cli = await cliOnFile(join(folder, 'usage.db'))
  const metrics = new Registry()
  const [hf, other] = [await connect(cli.url, { metrics }), await connect(cli.url, { metrics })]
  onTestFinished(async () => void (await Promise.all([hf.close({ deadline: 0 }), other.close()])))
  const handlers = [inThread(big, module, { isolation: 'process', concurrency: 1, needs: { cpu: 2 } })]
  const worker = await hf.worker({ id: 'w', handlers, resources: { cpu: 3 } })
  await other.worker({ id: 'x', handlers: [handle(plain, () => {})] })
  const { id } = await hf.enqueue(big, 0)
  await eventually(async (see) => see((await hf.get(id))?.progress) === 'ready', 'the handler')
  const seen = await eventually(async () => {
    await worker.resize({})
    return (await hf.workers()).find((each) => each.cpuCores !== undefined && (each.pools?.[0]?.memoryMb ?? 0) > 100)
  }, 'a heartbeat with the CPU load')
  expect(seen.pools).toMatchObject([{ types: ['big'], kind: 'process', size: 1, running: 1, limit: 1 }])
  expect(seen.memoryMb).toBeGreaterThan(20)
  expect(seen.childMemoryMb).toBeGreaterThan(100)

  const { workers } = await cli.json('workers')
  expect(workers).toContainEqual(expect.objectContaining({ resources: [{ name: 'cpu', capacity: 3, used: 2 }] }))
  const table = await cli.text('workers')
  expect(table).toMatch(/^w +live .* MiB +\d+% +cpu 2\/3$/m)
  expect(table).toMatch(/^w +big +process +1 +1 +1 +[\d,]+ MiB$/m)
  expect(table).toMatch(/^w +big +1\/1 +cpu 2 +concurrency$/m)

  const text = await hf.metrics()
  const gauges = ['pool_size', 'pool_running', 'pool_limit', 'handler_running', 'handler_concurrency']
  expect(gauges.map((name) => valueIn(text, `holdfast_${name}`, { type: 'big' }))).toEqual([1, 1, 1, 1, 1])
  expect(['capacity', 'used'].map((name) => valueIn(text, `holdfast_resource_${name}`))).toEqual([3, 2])
  expect(valueIn(text, 'holdfast_pool_memory_bytes')).toBeGreaterThan(100 * 2 ** 20)
  expect(valueIn(text, 'holdfast_worker_memory_bytes', { process: 'children' })).toBeGreaterThan(100 * 2 ** 20)
  // Two clients share this process, which counts once.
  const { user, system } = process.cpuUsage()
  const ownSeconds = valueIn(text, 'holdfast_worker_cpu_seconds_total', { process: 'worker' })
  expect(ownSeconds).toBeGreaterThan(0)
  expect(ownSeconds).toBeLessThanOrEqual((user + system) / 1e6)
  if (process.platform !== 'linux') return
  expect(seen.childCpuCores).toBeDefined()
  expect(valueIn(text, 'holdfast_worker_cpu_seconds_total', { process: 'children' })).toBeGreaterThanOrEqual(0.3)
})
