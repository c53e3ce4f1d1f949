/** Simulates steps, sleeps and signals with crashes, pauses, clock jumps, store outages and a faulty network. */
import { expect, test } from 'vitest'
import { decodeValue } from '#dist/src/backends/codec.js'
import { connectWith } from '#dist/src/client/client.js'
import { delay } from '#dist/src/core/clock.js'
import { handle } from '#dist/src/definitions/handler.js'
import type { JobContext } from '#dist/src/definitions/job-context.js'
import { defineJob } from '#dist/src/definitions/job-definition.js'
import { retry } from '#dist/src/definitions/retry-policy.js'
import { headOf, isFailedTry, toRecords } from '#dist/src/rules/steps/checkpoint.js'
import { seeds } from '../../support/seeds.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { type VirtualProcess, World } from '../../support/simulation/virtual-time.ts'
import { type Incarnation, runCrowd } from './crowd.ts'
import type { Faults } from './faulty-backend.ts'
import { StepStore } from './step-store.ts'

const FAULTY_MS = 60_000
const CALM_MS = 200_000
/** By this time every lost call has timed out. */
const QUIET_FROM_MS = FAULTY_MS + 60_000
const POLL_MS = 1_000

const FAULTS: Faults = {
  ...{ delayMs: 60, late: 0.02, lateMs: 3_000, loseRequest: 0.005, refuse: 0.03 },
  ...{ cutReply: 0.05, loseReply: 0.005, duplicate: 0.04, dropHints: 0.2 },
}

const task = defineJob<number>('task', { retry: retry.fixed(100, 300), maxCrashes: 50 })
const workflow = defineJob<number>('task', { retry: retry.fixed(100, 300), maxCrashes: 50, workflow: true })

async function order(napMs: number, ctx: JobContext, { store, process, random }: Scene): Promise<unknown> {
  const given = <T>(name: string, value: T): T => store.handed(ctx.recordId, name, value)
  const step = async (name: string, failing = 0): Promise<string> => {
    const value = await ctx.step(name, async () => {
      store.begins(ctx, name)
      await delay(random.integer(1, 400), process)
      if (random.chance(failing)) throw new Error('a hiccup')
      return random.bits()
    })
    given(name, value)
    return name
  }
  const answer = (name: string) => ctx.waitFor(name, { signal: 'answer', timeout: 8_000 })
  const early = answer('answer:1')
  for (const n of [1, 2, 3]) await step(`item:${n}`, 0.1)
  const racers = [step('a').then(() => step('b')), step('c'), step('d')]
  const winner = await Promise.race(racers)
  await Promise.all([step(`after:${winner}`, 0.3), ...racers])
  const answers = [given('answer:1', await early), given('answer:2', await answer('answer:2'))]
  await ctx.sleep('nap', napMs)
  return { winner, answers }
}

interface Scene {
  readonly store: StepStore
  readonly process: VirtualProcess
  readonly random: SeededRandom
}

async function simulate(seed: number, job: typeof task): Promise<StepStore> {
  const chance = new SeededRandom(seed)
  const world = new World({ tieBreak: chance.fork(), budget: 600_000 })
  const store = new StepStore(world)
  let signals = 0
  const begin = ({ process, backend }: Incarnation): void => {
    const random = chance.fork()
    const client = connectWith({
      backend,
      clock: process,
      timers: process,
      random: chance.fork(),
      options: { logger: silent },
    })
    const handlers = [handle(job, (napMs, ctx) => order(napMs, ctx, { store, process, random }))]
    const start = (): void =>
      void client
        .worker({ handlers, poll: POLL_MS, lease: 9_000, concurrency: 20 })
        .catch(() => process.set(start, 1_000))
    const act = (): void => {
      if (world.time >= FAULTY_MS) return
      const ids = [...store.ids].slice(-8)
      signals += 1
      const isNew = ids.length === 0 || random.chance(0.3)
      const sent = isNew
        ? client.enqueue(job, random.pick([500, 3_000, 100_000]))
        : client.signal(random.pick(ids), 'answer', signals)
      sent.catch(() => undefined)
      process.set(act, random.integer(200, 4_000))
    }
    start()
    act()
  }
  const incidents = [
    (incarnation: Incarnation | null) => incarnation?.process.jumpWallClock(chance.integer(-3_600_000, 3_600_000)),
    () => store.jumpClock(chance.integer(1_000, 15_000)),
  ]
  for (let at = 0; at < FAULTY_MS + CALM_MS; at += 500)
    world.after(at, () => store.checkSleepers(at < QUIET_FROM_MS ? Number.POSITIVE_INFINITY : 1.5 * POLL_MS))
  await runCrowd({
    world,
    store,
    random: chance,
    faults: FAULTS,
    faultyMs: FAULTY_MS,
    calmMs: CALM_MS,
    begin,
    incidents,
  })
  return store
}

/** Checks that the job took the path that a fault-free run takes with the same checkpoints. */
function checkJob(store: StepStore, id: string): void {
  const { steps = [], signals = [] } = store.stepsOf(id) ?? {}
  const records = toRecords(steps)
  const names = records.map(({ name }) => name)
  const winner = names.find((name) => ['b', 'c', 'd'].includes(name))
  const answers = records.filter(({ kind }) => kind === 'signal').map(({ value }) => value)
  expect(store.outputs.get(id), id).toEqual({ winner, answers })
  const all = ['a', `after:${winner}`, 'answer:1', 'answer:2', 'b', 'c', 'd', 'item:1', 'item:2', 'item:3', 'nap']
  // Each of the three waits has two records.
  const others = steps.map(headOf).filter((head) => isFailedTry(head) || head.nextTry !== undefined)
  expect([names.sort(), steps.length - others.length], id).toEqual([all, all.length + 3])
  const kept = [...answers.filter((value) => value !== undefined), ...signals.map(({ value }) => decodeValue(value))]
  expect(kept, `the signals of ${id}`).toEqual([...(store.accepted.get(id) ?? [])])
  store.read('job.remove', { ids: [id] })
  expect(store.stepsOf(id)).toBeNull()
}

async function check(seed: number, job: typeof task): Promise<void> {
  const store = await simulate(seed, job)
  expect([...store.failures, ...store.violations]).toEqual([])
  for (const id of store.ids) checkJob(store, id)
  expect(Math.min(store.ids.size, store.accepted.size, store.counts.get('sleepers') ?? 0)).toBeGreaterThan(2)
}

test.each(seeds(12))('no stored step runs again and no signal is lost: seed %i', (seed) => check(seed, task))

test.each(seeds(4))('the same holds for a workflow, whose steps retry durably: seed %i', (seed) =>
  check(seed, workflow),
)
