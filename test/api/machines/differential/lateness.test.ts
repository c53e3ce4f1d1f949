/** Compares machines that are behind the clock, after an outage or under load, with XState's `createActor`. */
import { describe, expect, test } from 'vitest'
import { createMachine } from 'xstate'
import { seeds } from '../../../support/seeds.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { type Config, states } from '../../../support/xstate/start.ts'
import { type Call, type Effects, lateWorker } from './late-worker.ts'

const HOUR = 3_600_000

type Loop = (effects: Effects, callMs: number, pauseMs: number) => Config

const callAndPause: Loop = ({ promise }, callMs, pauseMs) =>
  states({
    call: { invoke: { src: promise('poll', callMs), onDone: 'pause' } },
    pause: { after: { [pauseMs]: 'call' } },
  })

/** A round of each loop takes `callMs + pauseMs`. */
const LOOPS: Record<string, Loop> = {
  'a call and a pause': callAndPause,
  'a call that times out': ({ promise }, callMs, pauseMs) =>
    states({
      call: { invoke: { src: promise('poll', HOUR) }, after: { [callMs]: 'pause' } },
      pause: { after: { [pauseMs]: 'call' } },
    }),
  'an action': ({ action }, callMs, pauseMs) =>
    states({ call: { entry: action('poll'), after: { [callMs + pauseMs]: { target: 'call', reenter: true } } } }),
  'a long poll': ({ promise }, callMs, pauseMs) =>
    states({ call: { invoke: { src: promise('poll', callMs + pauseMs), onDone: { target: 'call', reenter: true } } } }),
  'a child machine': (...given) => ({ invoke: { src: createMachine(callAndPause(...given)) } }),
  'a deadline': (...given) => ({ ...callAndPause(...given), after: { [HOUR]: 'cancelled' } }),
  'calls beside a long promise': (effects, ...times) => ({
    ...callAndPause(effects, ...times),
    invoke: { src: effects.promise('upload', HOUR) },
  }),
}

const cancellable = (active: Config) =>
  createMachine(states({ active: { ...active, on: { CANCEL: 'cancelled' } }, cancelled: {} }))
const polls = (calls: readonly Call[]): Call[] => calls.filter(({ name }) => name === 'poll')
const outcomes = (calls: readonly Call[]): string[] => calls.map(({ name, end }) => `${name} ${end}`)

describe.each(Object.entries(LOOPS))('a polling loop with %s', (_, loop) => {
  describe.each(['on time', 'during an outage', 'after an outage', 'under load'])('is cancelled %s', (when) => {
    test.each(seeds(3))('seed %i', async (seed) => {
      const random = new SeededRandom(seed).fork()
      const [callMs, pauseMs] = [random.integer(50, 900), random.integer(500, 2_000)]
      const roundMs = callMs + pauseMs
      const pair = lateWorker((effects) => cancellable(loop(effects, callMs, pauseMs)))
      await pair.startWorker()
      await pair.start()
      await pair.run(random.integer(2, 5) * roundMs + random.integer(25, roundMs - 25))
      if (when.endsWith('outage')) {
        await pair.stopWorker()
        await pair.run(random.integer(15_000, 50_000))
      }
      if (when === 'after an outage') await pair.startWorker()
      if (when === 'under load') await pair.addLoad(random.integer(500, 3_000))
      if (when === 'after an outage' || when === 'under load') {
        const wanted = polls(pair.calls).length + random.integer(1, 8)
        await pair.run(HOUR, () => polls(pair.calls).length >= wanted)
        await pair.run(random.integer(0, random.pick([callMs, 3 * roundMs])))
      }
      const before = polls(pair.calls).length
      const restarts = Number(when === 'during an outage' && polls(pair.calls).at(-1)?.end === 'aborted')
      await pair.send('CANCEL')
      if (when === 'during an outage') await pair.startWorker()
      await pair.run(120_000)
      expect(await pair.values()).toEqual(['cancelled', 'cancelled'])
      expect(polls(pair.calls).length - before - restarts, 'calls after CANCEL').toBeLessThanOrEqual(1)
      expect(polls(pair.calls).length).toBeLessThanOrEqual(polls(pair.referenceCalls).length)
      if (when === 'on time') expect(outcomes(pair.calls)).toEqual(outcomes(pair.referenceCalls))
    })
  })

  test('keeps its pace after a late start', async () => {
    const pair = lateWorker((effects) => cancellable(loop(effects, 500, 1_500)))
    await pair.start()
    await pair.run(100_000)
    await pair.startWorker()
    await pair.run(19_500)
    expect(polls(pair.calls)).toHaveLength(10)
  })
})

test.each(['event', 'deadline'])('the steps that were due before a waiting %s all run first', async (kind) => {
  const pair = lateWorker(({ promise }) =>
    createMachine({
      ...states({
        waiting: { after: { 1000: 'charging' } },
        charging: { invoke: { src: promise('charge', 500), onDone: 'packing' } },
        packing: { after: { 2000: 'labelling' } },
        labelling: { invoke: { src: promise('label', 500), onDone: 'ready' } },
        ready: { type: 'final' },
        stopped: {},
      }),
      ...(kind === 'event' ? { on: { STOP: '.stopped' } } : { after: { 5000: '.stopped' } }),
    }),
  )
  await pair.start()
  await pair.run(3_800)
  if (kind === 'event') await pair.send('STOP')
  await pair.run(60_000)
  await pair.startWorker()
  await pair.run(10_000)
  expect(await pair.values()).toEqual(Array(2).fill(kind === 'event' ? 'stopped' : 'ready'))
  expect(outcomes(pair.calls)).toEqual(outcomes(pair.referenceCalls))
})

test.each(['running', 'stopped'])('a series of steps forgets an old outage: the worker is %s', async (worker) => {
  const pair = lateWorker(({ promise }) => {
    const steps = [0, 1, 2, 3].flatMap((step) => [
      [`mail${step}`, { invoke: { src: promise('mail', 500), onDone: `pause${step}` } }],
      [`pause${step}`, { after: { 10000: `mail${step + 1}` } }],
    ])
    return cancellable({ ...states({ ...Object.fromEntries(steps), mail4: {} }), after: { [HOUR]: 'cancelled' } })
  })
  await pair.start()
  await pair.run(60_000)
  await pair.startWorker()
  await pair.run(5_000)
  if (worker === 'stopped') await pair.stopWorker()
  await pair.run(5_800)
  await pair.send('CANCEL')
  if (worker === 'stopped') await pair.startWorker()
  await pair.run(60_000)
  expect(outcomes(pair.calls)).toEqual(['mail resolved', 'mail aborted'])
})

test('a loop that skips does not shorten the delays of another region', async () => {
  const pair = lateWorker((effects) => {
    const login = states({
      sending: { invoke: { src: effects.promise('code', 4_000), onDone: 'sent' }, after: { 5000: 'failed' } },
      sent: { after: { 10000: 'expired' } },
      expired: {},
      failed: {},
    })
    return createMachine({ type: 'parallel', states: { loop: callAndPause(effects, 100, 500), login } })
  })
  await pair.start()
  await pair.run(60_000)
  await pair.startWorker()
  await pair.run(13_500)
  expect((await pair.values())[0]).toMatchObject({ login: 'sent' })
  await pair.run(1_000)
  expect((await pair.values())[0]).toMatchObject({ login: 'expired' })
})

describe('a promise that has no slot until its state is left', () => {
  async function closeOrder(type: 'atomic' | 'final', contextBytes = 0) {
    const build = ({ promise }: Effects) => {
      const invoke = [promise('track', HOUR), promise('receipt', 300), promise('watch', HOUR)].map((src) => ({ src }))
      const context = { text: 'x'.repeat(contextBytes) }
      return createMachine({ context, ...states({ paid: { invoke, on: { CLOSE: 'closed' } }, closed: { type } }) })
    }
    const pair = lateWorker(build, 1, { payloadBytesMax: 100_000 })
    await pair.startWorker()
    await pair.start()
    await pair.run(1_000)
    await pair.send('CLOSE')
    await pair.run(60_000)
    expect(await pair.values()).toEqual(['closed', 'closed'])
    expect(await pair.unfinishedJobs()).toEqual([])
    return pair
  }

  test.each(['atomic', 'final'] as const)('runs for as long as in XState: the next state is %s', async (type) => {
    const { calls, referenceCalls } = await closeOrder(type)
    expect(outcomes(calls).sort()).toEqual(outcomes(referenceCalls).sort())
  })

  test('is called and aborted if the snapshot is too large to copy', async () => {
    const { calls } = await closeOrder('atomic', 60_000)
    expect(outcomes(calls)).toEqual(['track aborted', 'receipt aborted', 'watch aborted'])
  })
})
