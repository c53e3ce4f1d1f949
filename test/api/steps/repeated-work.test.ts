/** Tests the warning about steps that repeat their work although nothing throws. */
import { defineJob, handle, type JobContext } from 'holdfast'
import { expect, test } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<null>('task')

async function runJob(run: (ctx: JobContext, runs: number) => Promise<unknown>) {
  const { client, world, warnings } = virtualClient(() => ({}))
  const settle = (work: Promise<unknown>) => settledAt(world, work)
  let runs = 0
  const enqueued = client.enqueue(task, null)
  await settle(Promise.all([enqueued, client.worker({ handlers: [handle(task, (_, ctx) => run(ctx, ++runs))] })]))
  const { id } = await enqueued
  await settle(client.result(id))
  return { warningsOf: (wanted: string) => warnings.filter(({ code }) => code === wanted) }
}

test.each([
  ['has another name in each run', (runs: number) => [`charge:${runs}`], [{ steps: ['charge:1'] }]],
  ['was only removed', (runs: number) => (runs === 1 ? ['charge'] : []), []],
  ['was only added', (runs: number) => (runs === 1 ? [] : ['charge']), []],
])('STEPS_UNMATCHED if a step %s', async (_, namesOf, expected) => {
  const { warningsOf } = await runJob(async (ctx, runs) => {
    for (const name of namesOf(runs)) await ctx.step(name, () => undefined)
    await ctx.sleep('pause', '10s')
  })
  expect(warningsOf('STEPS_UNMATCHED')).toMatchObject(expected)
})
