/** Tests what the check for lost callers reads of replays, on the memory store and in virtual time. */
import { defineJob, handle, PermanentError } from 'holdfast'
import { expect, it } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const MB = 1024 * 1024
const part = defineJob<number, string>('part', { queue: 'parts' })
const whole = defineJob<readonly number[], number[]>('whole')

it('resumes replays with large inherited results, and reads only a few of them at a time', async () => {
  const faults = { isPartBroken: true, losesSignals: false }
  const valueBytes = { inFlight: 0, highest: 0, total: 0 }
  const other = virtualClient(() => ({})).store
  const { world, process, client } = virtualClient((store) => ({
    async call(type, request) {
      const reply = await (type === 'job.signal' && faults.losesSignals ? other : store).call(type, request)
      if (type !== 'job.steps') return reply
      const bytes = JSON.stringify(reply).length
      valueBytes.total += bytes
      valueBytes.inFlight += bytes
      valueBytes.highest = Math.max(valueBytes.highest, valueBytes.inFlight)
      await new Promise<void>((resolve) => process.set(resolve, 1))
      valueBytes.inFlight -= bytes
      return reply
    },
    serverChanges: () => 0,
  }))
  const run = <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  const handlers = [
    handle(whole, async (sizes, ctx) => {
      await ctx.step('extract', () => 'x'.repeat(MB))
      const outputs = await ctx.invokeMany('parts', part, [...sizes, 0], { concurrency: 1 })
      return outputs.map(({ length }) => length / MB)
    }),
    handle(part, (size) => {
      if (size === 0 && faults.isPartBroken) throw new PermanentError('broken')
      return 'x'.repeat(size * MB)
    }),
  ]
  const inputs = [[1], [1], [1], [2, 2, 1], [1], [1], [1], [1]]
  const first = await run(client.worker({ handlers }))
  const failed = await run(client.enqueueMany(inputs.map((input) => ({ job: whole, input }))))
  await world.run(world.time + 30_000)
  Object.assign(faults, { isPartBroken: false, losesSignals: true })
  const replays = await run(Promise.all(failed.map(({ id }) => client.replay(id, { resume: true }))))
  await world.run(world.time + 30_000)
  await run(first.stop())
  expect((await run(client.stats())).counts.scheduled).toBe(inputs.length)

  faults.losesSignals = false
  Object.assign(valueBytes, { highest: 0, total: 0 })
  await run(client.worker({ handlers: [handle(defineJob('mail', { queue: 'mail' }), () => {})] }))
  await world.run(world.time + 30_000)
  // The largest job has inherited 5 MB, and all together 12 MB.
  expect([valueBytes.highest, valueBytes.total].map((bytes) => Math.round(bytes / MB))).toEqual([5, 12])

  await run(client.runUntilEmpty({ handlers }))
  const outputs = await run(Promise.all(replays.map(({ id }) => client.result(id))))
  expect(outputs).toEqual(inputs.map((sizes) => [...sizes, 0]))
})
