/** Tests that a worker which polls several queues in one call treats each as it would treat a single queue. */
import { setTimeout } from 'node:timers/promises'
import { defineJob, handle } from 'holdfast'
import { afterEach, expect, it } from 'vitest'
import { pollFor } from '../support/poll.ts'
import { QUICK, RedisStage } from './stage.ts'

const stage = new RedisStage()
afterEach(() => stage.clear())

const task = defineJob<null>('task')
const QUEUES = ['one', 'two', 'three']

it('dead-letters a delayed job past its deadline in every queue, even with no ready jobs', async () => {
  const server = await stage.server()
  const hf = await stage.client(server.url)
  await hf.worker({ handlers: [handle(task, () => {})], queues: QUEUES, ...QUICK })
  const deadline = new Date(Date.now() + 300)
  const jobs = await hf.enqueueMany(
    QUEUES.map((queue) => ({ job: task, input: null, options: { queue, delay: '1h', deadline } })),
  )
  await setTimeout(300)
  const since = performance.now()
  for (const { id } of jobs)
    await pollFor('it is dead', async () => ((await hf.get(id))?.dlqCode === 'DEADLINE_EXCEEDED' ? true : undefined))
  expect(performance.now() - since).toBeLessThan(3_000)
})

it('runs due jobs in every queue while one queue has a large backlog', async () => {
  const server = await stage.server()
  const hf = await stage.client(server.url)
  const ran: string[] = []
  const handler = handle(task, (_, { queue }) => {
    ran.push(queue)
  })
  await hf.worker({ handlers: [handler], queues: QUEUES, ...QUICK, concurrency: 2 })
  await hf.enqueueMany(QUEUES.map((queue) => ({ job: task, input: null, options: { queue, delay: 200 } })))
  await hf.enqueueMany(Array.from({ length: 3_000 }, () => ({ job: task, input: null, options: { queue: 'one' } })))
  await pollFor('all are done', async () => ((await hf.stats()).counts.completed === 3_003 ? true : undefined))
  expect(new Set(ran)).toEqual(new Set(QUEUES))
})
