/** Simulated processes that share a store over a faulty network. They crash, pause and restart until the faults end. */
import { expect } from 'vitest'
import type { SeededRandom } from '../../support/simulation/random.ts'
import type { VirtualProcess, World } from '../../support/simulation/virtual-time.ts'
import { type Faults, FaultyBackend, NO_FAULTS, type SimulatedStore } from './faulty-backend.ts'
import { WaitingRules } from './waiting-rules.ts'

export interface Incarnation {
  readonly process: VirtualProcess
  readonly thread: VirtualProcess
  readonly backend: FaultyBackend
}

export interface Crowd {
  readonly world: World
  readonly store: SimulatedStore
  readonly random: SeededRandom
  readonly faults: Faults
  readonly faultyMs: number
  readonly calmMs: number
  /** Begins the work of a process that has just started. */
  readonly begin: (incarnation: Incarnation) => void
  /** Extra faults in addition to crashes, pauses and outages. */
  readonly incidents?: readonly ((incarnation: Incarnation | null) => void)[]
}

const PROCESSES = 3
/** After the faults, a lost call still has to time out, and a poll has to make up for the lost hints. */
const RECOVERY_MS = 13_000

export async function runCrowd(crowd: Crowd): Promise<void> {
  const { world, store, random, faultyMs, calmMs, begin, incidents = [] } = crowd
  const alive: (Incarnation | null)[] = Array.from({ length: PROCESSES }, () => null)
  let faults = crowd.faults
  let incarnations = 0
  const boot = (index: number): void => {
    incarnations += 1
    const name = `p${index}.${incarnations}`
    const [process, thread] = [world.process(name), world.process(`${name}.thread`)]
    const backend = new FaultyBackend(process, store, { faults, random: random.fork(), hasCostlyCalls: false, thread })
    const incarnation = { process, thread, backend }
    alive[index] = incarnation
    begin(incarnation)
  }
  const all: readonly ((index: number) => void)[] = [
    (index) => {
      for (const each of [alive[index]?.process, alive[index]?.thread]) each?.kill()
      alive[index] = null
      world.after(random.integer(1, 20_000), () => alive[index] ?? boot(index))
    },
    (index) => {
      const { process } = alive[index] ?? {}
      process?.pause()
      world.after(random.integer(1_000, 40_000), () => process?.resume())
    },
    ...incidents.map((happen) => (index: number) => happen(alive[index] ?? null)),
    () => {
      store.isDown = true
      world.after(random.integer(1_000, 15_000), () => {
        store.isDown = false
      })
    },
  ]
  for (const index of alive.keys()) boot(index)
  for (let at = 5_000; at < faultyMs; at += random.integer(2_000, 20_000))
    world.after(at, () => random.pick(all)(random.integer(0, alive.length - 1)))
  await world.run(faultyMs)
  faults = NO_FAULTS
  store.isDown = false
  alive.forEach((each, index) => {
    if (each === null) boot(index)
    else {
      each.backend.faults = NO_FAULTS
      if (each.process.isPaused) each.process.resume()
    }
  })
  await runCalmly(store, faultyMs + calmMs, faultyMs)
}

/** Lets time pass after the faults that ended at `healedAtMs`, and checks the rules for waiting jobs. */
export async function runCalmly(store: SimulatedStore, untilMs: number, healedAtMs: number): Promise<void> {
  const rules = new WaitingRules(store, NO_FAULTS.delayMs)
  await rules.run(untilMs, healedAtMs + RECOVERY_MS)
  expect(rules.violations).toEqual([])
}
