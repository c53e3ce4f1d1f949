/**
 * Three processes declare the same schedules on every start and are killed at random. Each tick must create exactly one
 * job, unless it was counted as missed.
 *
 * HOLDFAST_CHAOS_SECONDS sets the duration. HOLDFAST_SEED reproduces the victims.
 */
import { setTimeout } from 'node:timers/promises'
import { connect, type Holdfast } from 'holdfast'
import { expect, it } from 'vitest'
import { Child } from '../../support/child.ts'
import { retryUntil } from '../../support/event.ts'
import { seed } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { TEST_TIMEOUT_MS } from '../../support/wait.ts'
import { Member } from './crew.ts'
import { storesToRun } from './fixed-stores.ts'
import { everyJob } from './ledgers/ledger.ts'
import type { ChaosStore } from './processes.suite.ts'
import { CHAOS_STORES } from './stores.ts'

const SECONDS = Number(process.env.HOLDFAST_CHAOS_SECONDS ?? 8)
const NAMESPACE = 'schedules'
/** Average interval between kills. */
const PACE_MS = 1_200

it.each(storesToRun(CHAOS_STORES))(
  `%s: each tick creates one job while processes are killed for ${SECONDS} s`,
  async (_store, make) => {
    const chaosStore = await make()
    const start = (): Child => new Child('scheduled.mjs', [chaosStore.url, NAMESPACE])
    const crew = ['a', 'b', 'c'].map((name) => new Member(name, start))
    const hf = await connect(chaosStore.url, { namespace: NAMESPACE })
    try {
      await play(hf, chaosStore, crew)
    } finally {
      await Promise.all(crew.map(({ child }) => child.kill()))
      await hf.close()
      await chaosStore.stop()
    }
  },
  TEST_TIMEOUT_MS + 2_000 * SECONDS,
)

async function play(hf: Holdfast, chaosStore: ChaosStore, crew: readonly Member[]): Promise<void> {
  console.log(`seed ${seed}`)
  const random = new SeededRandom(seed)
  const allReady = () => Promise.all(crew.map(({ child }) => child.line('ready')))
  await allReady()
  const firstLines = crew.flatMap(({ child }) => child.lines.map((line) => line.split(' ')))
  let kills = 0
  for (const until = performance.now() + SECONDS * 1_000; performance.now() < until; kills += 1) {
    // This delay paces the kills. It does not wait for a condition.
    await setTimeout(PACE_MS * (0.5 + random.next()))
    await crew[random.integer(0, crew.length - 1)]?.replace()
  }
  await allReady()
  const healedAt = Date.now()
  await retryUntil(
    async () => (await hf.schedules()).every(({ lastAt }) => (lastAt ?? 0) > healedAt),
    'the ticks of now',
  )
  for (const id of ['every', 'cron']) await hf.pauseSchedule(id)
  await retryUntil(async (see) => {
    const { counts, total } = await hf.stats()
    return see(counts.completed) === total
  }, 'the end of all jobs')
  const jobs = await everyJob(hf)
  const missed: string[] = []
  for (const { id, lastAt, missed: count } of await hf.schedules()) {
    const ticks = jobs.flatMap((job) => (job.scheduleId === id ? (job.scheduledFor ?? 0) : [])).sort((a, b) => a - b)
    const distance = id === 'every' ? 1_000 : 2_000
    // If the workers are slow to start, the first tick is counted as missed and has no job.
    const first = Math.min(...firstLines.flatMap(([, schedule, nextAt]) => (schedule === id ? Number(nextAt) : [])))
    expect(ticks).toEqual([...new Set(ticks)])
    expect(ticks.filter((at) => (at - first) % distance !== 0)).toEqual([])
    expect(ticks.at(-1)).toBe(lastAt)
    expect(ticks.length + count, id).toBe(((lastAt ?? 0) - first) / distance + 1)
    if (id === 'every') expect(count).toBe(0)
    missed.push(`${id} ${ticks.length} ticks, ${count} missed`)
  }
  console.log(`${kills} kills, ${missed.join(', ')}`)
  expect(kills).toBeGreaterThan(SECONDS / 4)
  expect((await chaosStore.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
}
