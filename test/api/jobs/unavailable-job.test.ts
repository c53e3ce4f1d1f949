/** Tests a worker whose store skips one job as unavailable, as it does for a locked row or a server that is down. */
import { defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<string>('task')
const FIELDS = {
  'job.ackAndClaim': ['acks', 'ackResults'],
  'job.update': ['updates', 'ackResults'],
  'lease.renew': ['leases', 'outcomes'],
  'lease.reap': ['decisions', 'ackResults'],
}

/** Starts a worker. The job `stuck` becomes unavailable as soon as it starts, until `skipped` is cleared. */
async function scene(run) {
  const skipped = new Set<string>()
  const runs: string[] = []
  const counts = { skips: 0 }
  const virtual = virtualClient((store) => ({
    call: async (type, request) => {
      if (!(type in FIELDS)) return store.call(type, request)
      const [items, results] = FIELDS[type]
      const isSkipped = request[items].map(({ id }) => skipped.has(id))
      if (isSkipped.includes(true)) counts.skips += 1
      const reply = await store.call(type, { ...request, [items]: request[items].filter((_, n) => !isSkipped[n]) })
      const rest = [...reply[results]]
      return { ...reply, [results]: isSkipped.map((skips) => (skips ? 'unavailable' : rest.shift())) }
    },
  }))
  const handler = handle(task, (name, ctx) => {
    runs.push(name)
    if (name === 'stuck') skipped.add(ctx.jobId)
    return run(ctx, name)
  })
  const worker = await virtual.client.worker({ handlers: [handler], concurrency: 2, lease: 30_000 })
  const stuck = await virtual.client.enqueue(task, 'stuck')
  await virtual.world.run(100)
  const other = await virtual.client.enqueue(task, 'other')
  const states = async () => [(await virtual.client.get(stuck.id))?.state, (await virtual.client.get(other.id))?.state]
  return { ...virtual, worker, skipped, runs, counts, states }
}

it.each([
  ['ack', 5_000, () => 1],
  ['progress', 5_000, (ctx) => ctx.progress(1)],
  ['checkpoint', 15_000, (ctx) => ctx.step('a', () => 1).then(() => ctx.step('b', () => 2))],
])('retries the %s of an unavailable job with pauses, while other jobs finish', async (_, outageMs, run) => {
  const { world, skipped, runs, counts, states } = await scene(run)
  await world.run(200)
  expect(await states()).toEqual(['running', 'completed'])
  await world.run(outageMs)
  expect(counts.skips).toBeLessThan(outageMs / 100)
  skipped.clear()
  await world.run(outageMs + 1_000)
  expect([await states(), runs]).toEqual([
    ['completed', 'completed'],
    ['stuck', 'other'],
  ])
})

it('aborts only the job whose lease cannot be renewed, and only when the lease runs out', async () => {
  const aborted: string[] = []
  const { world } = await scene(({ signal }, name) => {
    signal.addEventListener('abort', () => aborted.push(`${name} ${signal.reason.code}`))
    return new Promise(() => {})
  })
  await world.run(22_000)
  expect(aborted).toEqual([])
  await world.run(31_000)
  expect(aborted).toEqual(['stuck LEASE_LOST'])
})

it('waits for an unavailable ack until the shutdown deadline, and then stops sending it', async () => {
  const { world, worker, counts } = await scene(() => 1)
  let hasStopped = false
  void worker.stop({ deadline: 3_000 }).then(() => {
    hasStopped = true
  })
  await world.run(2_000)
  expect(hasStopped).toBe(false)
  await world.run(5_000)
  expect(hasStopped).toBe(true)
  const { skips } = counts
  await world.run(8_000)
  expect(counts.skips).toBe(skips)
})
