/**
 * Compares generated machines on a real worker with XState's own interpreter, after every event, tick and promise.
 * HOLDFAST_SEEDS=1000 runs 1,000 machines in each comparison.
 */
import { isDeepStrictEqual } from 'node:util'
import { retry, Snooze } from 'holdfast'
import { type DurableActor, defineMachine, durableActor, handleMachine, jobContext } from 'holdfast/xstate'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { fromPromise } from 'xstate'
import { ActorTree } from '#dist/src/integrations/xstate/actor-tree.js'
import { MachineTimers } from '#dist/src/integrations/xstate/timers.js'
import { expectReached } from '../../../support/minimums.ts'
import { seeds } from '../../../support/seeds.ts'
import { TEST_TIMEOUT_MS } from '../../../support/wait.ts'
import { CrashingWorker, type CrashMode } from './crashing-worker.ts'
import { generateMachine, TICK_MS } from './generator.ts'
import { describeSnapshot, isTick, outcomeOf, type Recording, record, STEP_COUNT, type Step } from './reference.ts'

/** The number of machines that share a worker. */
const BATCH_SIZE = 5
const TIMEOUT = { timeout: TEST_TIMEOUT_MS + seeds(200).length * 1_000 }

/** A promise snoozes until its step, so that it holds no lease while the clock skips a tick. */
class Promises {
  readonly jobIds = new Map<string, string>()
  readonly outcomes = new Map<string, Step['kind']>()
  readonly logic = fromPromise<unknown, string>(async ({ input: name, self }) => {
    this.jobIds.set(name, jobContext(self).jobId)
    const kind = this.outcomes.get(name)
    if (kind === undefined) throw new Snooze(STEP_COUNT * TICK_MS)
    return outcomeOf(kind, name)
  })
}

async function replay(
  recordings: readonly Recording[],
  mode: CrashMode,
  count: (event: string) => void,
): Promise<void> {
  const promises = new Promises()
  const options = { retry: retry.fixed(1_000, 100), maxCrashes: 1_000 }
  const runs = recordings.map((recording) => {
    const machine = generateMachine(recording.seed, { promise: promises.logic, count: () => {} })
    return { ...recording, definition: defineMachine(`m${recording.seed}`, machine, options) }
  })
  const worker = new CrashingWorker(
    runs.map(({ definition }) => handleMachine(definition)),
    mode,
    count,
  )
  const hf = await worker.client
  const take = async (actor: DurableActor, step: Step | undefined): Promise<void> => {
    if (step?.kind === 'start') await actor.start(actor.key)
    if (step?.kind === 'send') await actor.send(step.event)
    if (step === undefined || !('name' in step)) return
    promises.outcomes.set(step.name, step.kind)
    expect(promises.jobIds.has(step.name), `the promise ${step.name} has started`).toBe(true)
    await hf.retryNow(promises.jobIds.get(step.name) as string)
  }
  const instances = runs.map((run) => ({ ...run, actor: durableActor(hf, run.definition, run.definition.name) }))
  for (let index = 0; index < STEP_COUNT; index += 1) {
    if (isTick(index)) worker.world.block(TICK_MS)
    await Promise.all([
      ...instances.map(({ actor, steps }) => take(actor, steps[index]?.step)),
      worker.runUntilIdle(TICK_MS / 2),
    ])
    for (const { seed, actor, steps } of instances) {
      const [actual, expected] = [describeSnapshot(await actor.getSnapshot()), steps[index]?.expected]
      count('compared snapshot')
      // `expect` is much slower, so it only reports the difference.
      if (!isDeepStrictEqual(actual, expected))
        expect(actual, `the snapshot after step ${index} with HOLDFAST_SEED=${seed}`).toStrictEqual(expected)
    }
  }
  for (const { lastFailure } of (await hf.list({ state: 'dlq', limit: 500 })).jobs) {
    expect(lastFailure?.message).toBe('a bug in an action')
    count('failed event')
  }
}

async function compare(all: readonly number[], mode: CrashMode): Promise<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>()
  const count = (event: string): void => void counts.set(event, (counts.get(event) ?? 0) + 1)
  for (let start = 0; start < all.length; start += BATCH_SIZE)
    await replay(
      await Promise.all(all.slice(start, start + BATCH_SIZE).map((seed) => record(seed, count))),
      mode,
      count,
    )
  return counts
}

const FEATURES = [
  ...['compound state', 'parallel state', 'final state', 'remembered history', 'guard true', 'guard false', 'always'],
  ...['after', 'raise', 'delayed raise', 'cancel', 'onDone of a state', 'onDone of a promise', 'onError of a promise'],
  ...['onDone of a child', 'onSnapshot', 'spawn', 'stopChild', 'sendTo', 'sendParent', 'failed event'],
]
const RARE_FEATURES = ['onError of a child', 'finished machine', 'failed machine']
const atLeast = (minimum: number, events: readonly string[]): Record<string, number> =>
  Object.fromEntries(events.map((event) => [event, minimum]))

// XState's development build warns of each event for a stopped actor.
beforeEach(() => void vi.spyOn(console, 'warn').mockReturnValue())
afterEach(() => void vi.restoreAllMocks())

// Guarantees: Y11
test('generated machines have the same snapshots as in XState', TIMEOUT, async () => {
  expectReached(await compare(seeds(200), 'never'), { ...atLeast(20, FEATURES), ...atLeast(3, RARE_FEATURES) })
})

test.each(['before', 'after'] as const)(
  'the snapshots are equal with a crash %s every write',
  TIMEOUT,
  async (mode) => {
    const writes = ['complete', 'dead', 'release', 'lease.reap', 'job.cancel', ...(mode === 'after' ? ['claim'] : [])]
    expectReached(
      await compare(seeds(30), mode),
      atLeast(1, [...FEATURES, ...writes.map((write) => `crash at ${write}`)]),
    )
  },
)

const { restore } = ActorTree.prototype
const restoreWith = (change: (state: Parameters<typeof restore>[0]) => object) => () =>
  vi.spyOn(ActorTree.prototype, 'restore').mockImplementation(function (this: ActorTree, state) {
    restore.call(this, { ...state, ...change(state) })
  })

test.each([
  ['a cancelled timer fires', () => vi.spyOn(MachineTimers.prototype, 'cancel').mockReturnValue()],
  ['history is forgotten', restoreWith(({ snapshot }) => ({ snapshot: { ...snapshot, historyValue: {} } }))],
  ['the order of parallel regions is forgotten', restoreWith(() => ({ machines: [] }))],
])('detects the planted bug that %s', TIMEOUT, async (_, plant) => {
  plant()
  const fixedSeeds = Array.from({ length: 1_000 }, (_, index) => index + 1)
  await expect(compare(fixedSeeds, 'never')).rejects.toThrow('the snapshot after step')
})
