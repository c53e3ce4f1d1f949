/** Tests that the errors of sub-jobs, hooks and live output name the fix. */
import { connect, defineJob, handle, type JobContext } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { delay } from '#dist/src/core/clock.js'
import { silent } from '../../support/silent.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const caller = defineJob<null>('caller')

async function run(handler: (ctx: JobContext) => unknown, options = {}) {
  const hf = await connect('memory:', { logger: silent })
  onTestFinished(() => hf.close({ deadline: 0 }))
  const { id } = await hf.enqueue(caller, null, options)
  await hf.runUntilEmpty({ handlers: [handle(caller, (_, ctx) => handler(ctx))] })
  const job = await hf.get(id)
  return { hf, id, job, message: job?.lastFailure?.message }
}

test('shows the signature if invoke is called without a name', async () => {
  const { message } = await run((ctx) => ctx.invoke(caller as never, {} as never, undefined as never))
  expect(message).toContain('ctx.invoke(name, job, input, options)')
})

test('lists only the options that invoke accepts', async () => {
  const { message } = await run((ctx) => ctx.invoke('one', 'part', 1, { unique: null, setle: true } as never))
  expect(message).toMatch(/valid options: .*settle/)
  expect(message).not.toMatch(/unique|debounce|idempotencyKey|after|onParentFailure|concurrency\b/)
})

test('passes metadata, a concurrency key and a priority to a sub-job only on request', async () => {
  const options = { metadata: { tenant: 't' }, concurrencyKey: 't', priority: 5 }
  const { hf, id } = await run(
    (ctx) =>
      Promise.all([
        ctx.invoke('plain', 'part', 1, { queue: 'parts' }),
        ctx.invoke('passed', 'part', 1, { queue: 'parts', ...options }),
      ]),
    options,
  )
  const subJobs = await Promise.all((await hf.subJobs(id)).map(({ ids }) => hf.get(ids[0] ?? '')))
  expect(subJobs).toMatchObject([{ metadata: null, concurrencyKey: null, priority: 0 }, options])
})

test('says that a cursor is a string', async () => {
  const { hf, id } = await run(() => undefined)
  await expect(hf.liveOutput(id, { after: 1 as never })).rejects.toThrow('cursors are strings')
})

test('names the job definition before the option', () => {
  for (const option of ['onDead', 'unique'])
    expect(() => defineJob('a', { [option]: 'x' })).toThrow(new RegExp(`^defineJob\\('a'\\)\\.${option}: expected`))
})

test('describes a deadline that passes during a suspension', async () => {
  const { client, world, process } = virtualClient(() => ({}))
  const scene = async () => {
    const { id } = await client.enqueue(caller, null, { deadline: new Date(process.now() + 5_000) })
    await client.worker({ handlers: [handle(caller, (_, ctx) => ctx.sleep('rest', '1h'))] })
    await delay(60_000, process)
    return client.get(id)
  }
  const job = scene()
  await settledAt(world, job)
  expect((await job)?.lastFailure?.message).toBe('the deadline passed while the job was waiting to start or resume')
})
