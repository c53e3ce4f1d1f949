/** Plants a lost wake-up and wrong reasons, which the checker of the simulations must report. */
import { expect, test } from 'vitest'
import { connectWith } from '#dist/src/client/client.js'
import { defineJob, handle } from '#dist/src/index.js'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { World } from '../../support/simulation/virtual-time.ts'
import { FaultyBackend, NO_FAULTS, SimulatedStore } from './faulty-backend.ts'
import { type Explain, explainerOf, WaitingRules } from './waiting-rules.ts'

const task = defineJob('task')

/** A worker with the default poll gets two endless jobs, of which a limit lets one start. */
async function brokenRules({ dropHints = 0, distort = (kinds: string[]) => kinds }): Promise<string[]> {
  const world = new World()
  const store = new SimulatedStore(world)
  const process = world.process('worker')
  const random = new SeededRandom(1)
  const faults = { ...NO_FAULTS, dropHints }
  const backend = new FaultyBackend(process, store, { faults, random, hasCostlyCalls: false })
  const hf = connectWith({ backend, clock: process, timers: process, random, options: { logger: silent } })
  const explain: Explain = async (id) => {
    const { blockers, summary } = await explainerOf(store)(id)
    return { summary, blockers: distort(blockers.map(({ kind }) => kind)).map((kind) => ({ kind })) }
  }
  const rules = new WaitingRules(store, faults.delayMs, explain)
  void hf.setPolicy('default', { maxInFlight: 1 })
  void hf.worker({ handlers: [handle(task, () => new Promise(() => {}))], concurrency: 2 })
  await rules.run(100)
  void hf.enqueueMany([1, 2].map((input) => ({ job: task, input })))
  await rules.run(10_000)
  return [...new Set(rules.violations.map(({ invariant }) => invariant))]
}

test.each([
  { fault: 'no fault', broken: [] },
  { fault: 'a lost wake-up that a poll repairs', dropHints: 1, broken: ['wake-up'] },
  { fault: 'a missing reason', distort: () => [], broken: ['reason'] },
  { fault: 'a wrong reason', distort: () => ['rate'], broken: ['reason'] },
  { fault: 'busy workers beside a free slot', distort: (kinds) => [...kinds, 'busy'], broken: ['reason'] },
])('the checker reports $broken for $fault', async ({ broken, ...plant }) => {
  expect(await brokenRules(plant)).toEqual(broken)
})
