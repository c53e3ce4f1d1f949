/** Tests jobs that graceful shutdowns interrupt again and again. Runs in virtual time. */
import { defineJob, handle, type JobContext, Snooze } from 'holdfast'
import { expect, it } from 'vitest'
import { INTERRUPTIONS_MAX } from '#dist/src/rules/steps/interruptions.js'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: F21.

const task = defineJob<string>('task')
const aborted = ({ signal }: JobContext) =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))

/** Runs one job through more deployments than the limit. Each run calls `work` and then hangs. */
async function deploy(work: (ctx: JobContext, round: number) => unknown, scene = virtualClient(() => ({}))) {
  const { world, client } = scene
  const { id } = await client.enqueue(task, '')
  for (let round = 0; round < INTERRUPTIONS_MAX + 5; round += 1) {
    const run = async (_input: string, ctx: JobContext) => {
      await work(ctx, round)
      await aborted(ctx)
    }
    const worker = await client.worker({ handlers: [handle(task, run)] })
    await world.run(world.time + 3_000)
    await settledAt(world, worker.stop({ deadline: 100 }))
  }
  return client.get(id)
}

type Case = [string, Parameters<typeof deploy>[0]]

it.each<Case>([
  ['only logs', (ctx, round) => ctx.log.info(`round ${round}`)],
  ['always reaches the same progress', (ctx) => Promise.all([ctx.progress(0), ctx.progress(0.5)])],
  ['always hangs in its second step', (ctx) => ctx.step('a', () => 1).then(() => ctx.step('b', () => aborted(ctx)))],
])('dead-letters a job that %s', async (_name, work) => {
  expect(await deploy(work)).toMatchObject({ state: 'dlq', dlqCode: 'RESTART_LOOP' })
})

it.each<Case>([
  ['reports new progress now and then', (ctx, round) => ctx.progress(Math.floor(round / 20))],
  ['emits output', (ctx, round) => ctx.emit(round)],
  ['finishes steps', (ctx, round) => ctx.step(`step ${round}`, () => round)],
  ['advances only in a run that is suspended', (ctx, round) => round === 15 && ctx.sleep('nap', 4_000)],
  [
    'snoozes before its first interruption',
    (_ctx, round) => round < INTERRUPTIONS_MAX && Promise.reject(new Snooze(500)),
  ],
])('keeps a job that %s', async (_name, work) => {
  expect(await deploy(work)).toMatchObject({ state: 'queued', attempts: 0 })
})

it('releases a job whose history cannot be read', async () => {
  const scene = virtualClient((store) => ({
    call: (type, request) => (type === 'job.history' ? new Promise(() => {}) : store.call(type, request)),
  }))
  expect(await deploy(() => {}, scene)).toMatchObject({ state: 'queued', attempts: 0 })
})

it.each([0, 1, 3])('dead-letters only the cause among the long jobs of two workers (position %s)', async (position) => {
  const { world, process, client } = virtualClient(() => ({}))
  const inputs = ['long', 'long', 'long'].toSpliced(position, 0, 'hog')
  const jobs = await client.enqueueMany(inputs.map((input) => ({ job: task, input })))
  let needsRestart = false
  const run = async (input: string, ctx: JobContext) => {
    const elapsed = new Promise<void>((resolve) => process.set(resolve, input === 'hog' ? 20_000 : 600_000))
    await Promise.race([elapsed, aborted(ctx)])
    needsRestart ||= input === 'hog'
    if (input === 'hog') await aborted(ctx)
  }
  const options = { handlers: [handle(task, run)], concurrency: 2, poll: 10_000 }
  for (let restarts = 0; restarts === 0 || needsRestart; restarts += 1) {
    expect(restarts).toBeLessThan(2 * INTERRUPTIONS_MAX)
    needsRestart = false
    const workers = [await client.worker(options), await client.worker(options)]
    await world.run(world.time + 1_200_000, () => needsRestart)
    for (const worker of workers) await settledAt(world, worker.stop({ deadline: 100 }))
  }
  const states = await Promise.all(jobs.map(async ({ id }) => (await client.get(id))?.state))
  expect(states).toEqual(inputs.map((input) => (input === 'hog' ? 'dlq' : 'completed')))
})
