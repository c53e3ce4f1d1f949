/**
 * A consumer of the job event feed disconnects while workers run jobs with zero retention. After reconnecting, it must
 * receive the outcome of every job.
 *
 * HOLDFAST_CHAOS_JOBS sets the number of jobs. HOLDFAST_CHAOS_AWAY_MS sets the period over which they are enqueued.
 */
import { setTimeout } from 'node:timers/promises'
import { connect, defineJob, handle, PermanentError } from 'holdfast'
import { expect, it } from 'vitest'
import { retryUntil } from '../../support/event.ts'
import { TEST_TIMEOUT_MS } from '../../support/wait.ts'
import { storesToRun } from './fixed-stores.ts'
import { CHAOS_STORES } from './stores.ts'

const ROUNDS = 20
const EACH = Math.ceil(Number(process.env.HOLDFAST_CHAOS_JOBS ?? 400) / ROUNDS)
const AWAY_MS = Number(process.env.HOLDFAST_CHAOS_AWAY_MS ?? 0)
const task = defineJob<string>('task')
const endOf = (index: number): string => ['dlq', 'cancelled'][index % 20] ?? 'completed'
const handler = handle(task, (end) => {
  if (end === 'dlq') throw new PermanentError('intentional failure')
})

async function listen(url: string, heard: string[]) {
  const hf = await connect(url, { feed: true })
  await hf
    .stream('$jobs')
    .consume('audit', (events) => void heard.push(...events.map(({ key, type }) => `${key} ${type}`)), { batch: 500 })
  return hf
}

async function play(url: string): Promise<void> {
  const [heard, expected]: [string[], string[]] = [[], []]
  const first = await listen(url, heard)
  const hf = await connect(url, { keepCompleted: 0, keepDead: 0, keepCancelled: 0 })
  await hf.worker({ handlers: [handler], concurrency: 50 })
  const round = async (): Promise<void> => {
    const ends = Array.from({ length: EACH }, (_, index) => endOf(index))
    const jobs = await hf.enqueueMany(
      ends.map((input) => ({ job: task, input, options: { delay: input === 'cancelled' ? 3_600_000 : 0 } })),
    )
    expected.push(...jobs.map(({ id }, index) => `${id} ${ends[index]}`))
    await Promise.all(jobs.filter((_, index) => ends[index] === 'cancelled').map(({ id }) => hf.cancel(id)))
  }
  await round()
  await retryUntil(async () => heard[0], 'the first end')
  await first.close()
  // This delay paces the load. It does not wait for a condition.
  for (let done = 1; done < ROUNDS; done += 1) await Promise.all([round(), setTimeout(AWAY_MS / (ROUNDS - 1))])
  const second = await listen(url, heard)
  await retryUntil((see) => see(heard.length) >= expected.length, 'all ends')
  await Promise.all([second.close(), hf.close()])
  expect(heard.sort()).toEqual(expected.sort())
}

for (const [store, make] of storesToRun(CHAOS_STORES))
  it(
    `${store}: a feed consumer that reconnects receives the outcome of all ${EACH * ROUNDS} jobs`,
    async () => {
      const chaosStore = await make()
      await play(chaosStore.url).finally(() => chaosStore.stop())
    },
    TEST_TIMEOUT_MS + AWAY_MS,
  )
