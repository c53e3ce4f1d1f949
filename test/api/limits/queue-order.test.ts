/** Tests how the waiters of a named limit share a queue with other jobs. */
import { expect, test } from 'vitest'
import { limitScene, mail, sync, tenantLimit } from './limit-scene.ts'

const api = tenantLimit(10, '1s')

async function pausedBacklog() {
  const scene = limitScene()
  await scene.wait(scene.hf.pauseLimit(api, { for: '1h' }))
  const jobs = await scene.enqueue(80)
  const worker = await scene.start((_, ctx) => ctx.take(api).then(() => scene.io(400)), { concurrency: 2 })
  await scene.pass(4_000)
  return { ...scene, jobs, worker }
}

test('counts the age of a woken job from its wake-up', async () => {
  const { hf, wait, worker } = await pausedBacklog()
  await wait(worker.stop())
  await wait(hf.resumeLimit(api))
  expect((await wait(hf.stats())).oldestReadyMs).toBeLessThan(1_000)
})

test('does not put a new job behind a resumed backlog', async () => {
  const { hf, wait, pass, counts } = await pausedBacklog()
  await wait(hf.resumeLimit(api))
  await pass(500)
  await wait(hf.enqueue(mail, 1).then((job) => job.result()))
  expect((await counts()).completed).toBeLessThanOrEqual(20)
})

test('advises a priority once a busy queue leaves the quota unused', async () => {
  const { hf, wait, pass, jobs } = await pausedBacklog()
  const others = await wait(hf.enqueueMany([1, 2, 3].map(() => ({ job: mail, input: 60_000 }))))
  const advised = async () => {
    await pass(10_000)
    const explained = await wait(Promise.all([jobs[0], jobs[79], others[2]].map((job) => hf.explain(job?.id ?? ''))))
    return explained.filter(({ suggestedAction }) => suggestedAction?.includes('priority or their own queue'))
  }
  expect(await advised()).toEqual([])
  await wait(hf.resumeLimit(api))
  expect(await advised()).toMatchObject([{ state: 'queued' }, { state: 'scheduled' }])
})

test.each([
  ['shares the quota with a tenant whose jobs have many steps', 0, [0.35, 0.65]],
  ['lets a priority act across its keys', 5, [0, 0]],
])('a fair queue %s', async (_, priority, [min = 0, max = 0]) => {
  const { hf, wait, pass, start } = limitScene()
  const calls: string[] = []
  const enqueue = (input: string, options = {}) =>
    wait(hf.enqueueMany(Array(40).fill({ job: sync, input, options: { concurrencyKey: input, ...options } })))
  await wait(hf.setPolicy('default', { fair: true }))
  await start(async (tenant, ctx) => {
    for (let n = 0; n < (tenant === 'big' ? 50 : 1); n += 1)
      await ctx.step(`${n}`, () => ctx.take(api).then(() => calls.push(tenant)))
  })
  await enqueue('big', { priority })
  await pass(3_500)
  calls.length = 0
  await enqueue('small')
  await pass(5_000)
  const share = calls.filter((tenant) => tenant === 'small').length / calls.length
  expect(share).toBeGreaterThanOrEqual(min)
  expect(share).toBeLessThanOrEqual(max)
})
