/**
 * Compares generated machines with XState's `createActor` while workers stop, deploy and fill up. Their promises call a
 * local server with `fetch` and axios. The clocks advance in ticks, and the server answers after a number of ticks.
 */
import { once } from 'node:events'
import axios from 'axios'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { expect, it, onTestFinished } from 'vitest'
import { assign, createActor, fromPromise, SimulatedClock, sendTo, setup, spawnChild } from 'xstate'
import { LATE_MS } from '#dist/src/rules/entities/machine-clock.js'
import { BUSY, Disturbances } from '../../support/disturbances.ts'
import { eventually, gate } from '../../support/event.ts'
import { createServer } from '../../support/http-server.mjs'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const TICK_MS = 20_000
const TICKS = 12
const STATES = 5
const SLOTS = 4
const INSTANCES = 6

interface Call {
  name: string
  ticks: number
  status: number
  usesAxios: boolean
}

/** A server with the promise that calls it. */
async function startService() {
  const called = new Set<string>()
  const running = new Set<number>()
  const pending = new Map<number, { due: number; answer(): void }>()
  let [now, lastId] = [0, 0]
  const server = createServer((request, response) => {
    const { id, name, ticks, status } = JSON.parse(decodeURIComponent(request.url?.slice(1) ?? ''))
    const answer = (): void => {
      pending.delete(id)
      response.writeHead(status).end(name)
    }
    if (ticks > 0 && running.has(id)) pending.set(id, { due: now + ticks, answer })
    else answer()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const call = fromPromise(async ({ input, signal }: { input: Call; signal: AbortSignal }) => {
    called.add(input.name)
    const id = ++lastId
    running.add(id)
    const url = `http://127.0.0.1:${server.address().port}/${encodeURIComponent(JSON.stringify({ ...input, id }))}`
    const response = input.usesAxios ? axios.get(url, { signal, proxy: false }) : fetch(url, { signal })
    return response.finally(() => {
      running.delete(id)
      pending.delete(id)
    })
  })
  const advance = (ticks: number): void => {
    now += ticks
    for (const { answer, due } of pending.values()) if (due <= now) answer()
  }
  return { call, called, pending, advance, isQuiet: () => running.size === pending.size }
}

/**
 * Delays are odd multiples of half a tick, so the timer and the promise of a state never end together. Only events lead
 * back to an earlier state, because a loop skips its missed rounds.
 */
function generateMachine(seed: number, call: Awaited<ReturnType<typeof startService>>['call']) {
  const random = new SeededRandom(seed)
  const to = (cause: (event) => string, first = 0) => {
    const target = `s${random.integer(first, STATES - 1)}`
    const actions = assign({ trail: ({ context, event }) => [...context.trail, `${cause(event)} > ${target}`] })
    return { target, reenter: true, actions }
  }
  const input = (label: string, ticks: number, status: number) => {
    const usesAxios = random.chance(0.5)
    return ({ context }): Call => ({ name: `${seed} ${label} ${context.trail.length}`, ticks, status, usesAxios })
  }
  const stateAt = (index: number) => ({
    on: { [random.pick(['A', 'B'])]: to(({ type }) => type) },
    ...(index < STATES - 1 &&
      random.chance(0.7) && { after: { [random.pick([0.5, 1.5]) * TICK_MS]: to(() => 'after', index + 1) } }),
    ...(random.chance(0.2) && { entry: spawnChild('call', { input: input('spawn', 0, 200) }) }),
    ...(index < STATES - 1 &&
      random.chance(0.7) && {
        invoke: {
          src: 'call',
          input: input('invoke', random.pick([0, 0, 1, 2]), random.pick([200, 402])),
          onDone: to(({ output }) => `done ${output.status}`, index + 1),
          onError: to(({ error }) => `error ${error.response.status}`, index + 1),
        },
      }),
  })
  const states = Object.fromEntries(Array.from({ length: STATES }, (_, index) => [`s${index}`, stateAt(index)]))
  return setup({ actors: { call } }).createMachine({
    context: { trail: [] },
    initial: 's0',
    on: { END: '.end' },
    states: { ...states, end: { type: 'final' } },
  })
}

export function backlogSuite({ harness }: SuiteContext): void {
  it('runs the missed rounds of a polling loop once before a waiting cancellation', async () => {
    let calls = 0
    const machine = setup({}).createMachine({
      initial: 'pausing',
      on: { CANCEL: '.cancelled' },
      states: {
        pausing: { after: { [TICK_MS]: 'polling' } },
        polling: { invoke: { src: fromPromise(async () => ++calls), onDone: 'pausing' } },
        cancelled: {},
      },
    })
    const definition = defineMachine('poller', machine)
    const hf = await harness().connect()
    const actor = durableActor(hf, definition, 'k')
    await actor.start()
    await harness().advance(50 * TICK_MS)
    const cancel = await actor.send({ type: 'CANCEL' })
    await harness().worker(hf, { handlers: [handleMachine(definition)] })
    expect([await cancel.result(), calls]).toMatchObject([{ value: 'cancelled' }, 1])
  })

  it('keeps the time between waiting events when a loop skips to the present', async () => {
    const machine = setup({}).createMachine({
      initial: 'polling',
      states: {
        polling: { after: { [TICK_MS]: { target: 'polling', reenter: true } }, on: { OFFER: 'offered' } },
        offered: { after: { [TICK_MS]: 'expired' }, on: { ACCEPT: 'accepted' } },
        expired: { type: 'final' },
        accepted: { type: 'final' },
      },
    })
    const definition = defineMachine('offer', machine)
    const hf = await harness().connect()
    const actor = durableActor(hf, definition, 'k')
    await actor.start()
    for (const type of ['OFFER', 'ACCEPT']) {
      await harness().advance(200 * TICK_MS)
      await actor.send({ type })
    }
    await harness().worker(hf, { handlers: [handleMachine(definition)] })
    expect((await actor.waitFor(({ status }) => status === 'done')).value).toBe('expired')
  })

  it('calls and aborts a promise whose state is left within the same message', async () => {
    const calls: { input: unknown; signal: AbortSignal }[] = []
    const invoke = { src: fromPromise(async (call) => calls.push(call)), input: 7 }
    const entry = sendTo(({ self }) => self, { type: 'LEAVE' })
    const states = { calling: { invoke, entry, on: { LEAVE: 'left' } }, left: {} }
    const definition = defineMachine('brief', setup({}).createMachine({ initial: 'calling', states }))
    const hf = await harness().connect()
    await durableActor(hf, definition, 'k').start()
    await hf.runUntilEmpty({ handlers: [handleMachine(definition)] })
    expect(calls.map(({ input, signal }) => [input, signal.aborted])).toEqual([[7, true]])
  })

  it('delivers the event of a restarted promise before a later event that was waiting', async () => {
    const started = gate<void>()
    let runs = 0
    const src = fromPromise(({ input, signal }) => {
      if (++runs === 1) started.open()
      else input.send({ type: 'READY' })
      return once(signal, 'abort')
    })
    const machine = setup({}).createMachine({
      invoke: { src, input: ({ self }) => self },
      initial: 'starting',
      states: {
        starting: { on: { READY: 'ready', USE: 'tooEarly' } },
        ready: { type: 'final' },
        tooEarly: { type: 'final' },
      },
    })
    const definition = defineMachine('restarted', machine)
    const hf = await harness().connect()
    const actor = durableActor(hf, definition, 'k')
    const worker = await harness().worker(hf, { handlers: [handleMachine(definition)] })
    await actor.start()
    await started.passed
    await worker.stop({ deadline: 0 })
    await harness().advance(2 * TICK_MS)
    const use = await actor.send({ type: 'USE' })
    await harness().worker(hf, { handlers: [handleMachine(definition)] })
    expect(await use.result()).toMatchObject({ value: 'ready' })
  })

  // Guarantees: Y11
  it.each(seeds(2))('ends as in XState, with the same promises called: seed %i', async (seed) => {
    const random = new SeededRandom(seed)
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    const [service, referenceService] = [await startService(), await startService()]
    const clock = new SimulatedClock()
    const instances = Array.from({ length: INSTANCES }, (_, index) => {
      const own = seed * INSTANCES + index
      const definition = defineMachine(`m${own}`, generateMachine(own, service.call))
      const reference = createActor(generateMachine(own, referenceService.call), { clock })
      return { definition, reference, actor: durableActor(hf, definition, 'k') }
    })
    const handlers = instances.map(({ definition }) => handleMachine(definition))
    const disturbances = new Disturbances(harness(), hf, { handlers, concurrency: SLOTS, random })
    const jobsIn = async (state: string | string[]) =>
      (await hf.list({ state })).jobs.filter(({ type }) => type !== BUSY.type)
    /** Waits until every running job is a promise that waits for the server, so that no other work spans a tick. */
    const untilQuiet = () =>
      eventually(async () => (await jobsIn('running')).length === service.pending.size && service.isQuiet(), 'quiet')
    const advanceReference = async (): Promise<void> => {
      await eventually(referenceService.isQuiet, 'the reference')
      referenceService.advance(0.5)
      clock.increment(TICK_MS / 4)
      clock.increment(TICK_MS / 4)
      await eventually(referenceService.isQuiet, 'the reference')
    }
    /** The deliberate differences: a new event neither cuts a late delay short, nor waits for steps that have skipped. */
    const isShifted = async (name: string): Promise<boolean> => {
      const { entities, nowMs } = await raw.call('entity.get', { queries: [{ queue: 'default', name, key: 'k' }] })
      const { timers = [], tasks = [] } = JSON.parse(entities[0]?.header ?? '{}')
      const hasSkipped = [...timers, ...tasks].some(({ chain }) => chain?.skippedTo !== undefined)
      return hasSkipped || timers.some(({ dueAt, lagMs = 0 }) => lagMs > LATE_MS && dueAt - lagMs < nowMs)
    }
    const snapshots = () => Promise.all(instances.map(({ actor }) => actor.getSnapshot()))

    const start = harness().now()
    for (const { reference } of instances) reference.start()
    await Promise.all(instances.map(({ actor }) => actor.start()))
    for (let tick = 1; tick <= TICKS || (await snapshots()).some((each) => each?.status !== 'done'); tick += 1) {
      expect(tick, 'the ticks until every instance has finished').toBeLessThan(10 * TICKS)
      if (tick > TICKS) await disturbances.end()
      else if (tick % 3 === 1) await disturbances.next()
      await hf.resume('default')
      const resumedAt = harness().now()
      const hasCaughtUp = async (): Promise<boolean> => {
        const jobs = await jobsIn(['queued', 'scheduled', 'running'])
        const due = jobs.filter(({ state, runAt }) => state !== 'scheduled' || runAt < resumedAt)
        return due.length === service.pending.size || service.pending.size >= SLOTS
      }
      if (disturbances.isWorking) await eventually(hasCaughtUp, 'the workers')
      await hf.pause('default')
      await untilQuiet()
      await advanceReference()
      const before = instances.map(({ reference }) => reference.getSnapshot())
      await advanceReference()
      await harness().advance(start + tick * TICK_MS - harness().now())
      service.advance(1)
      await untilQuiet()
      for (const [index, { reference, actor, definition }] of instances.entries()) {
        const event = { type: tick >= TICKS ? 'END' : random.pick(['A', 'B']) }
        // An event at the same time as a timer or a result is a race in XState too.
        if (before[index].status === 'done' || reference.getSnapshot() !== before[index]) continue
        if (await isShifted(definition.name)) continue
        reference.send(event)
        await actor.send(event)
      }
    }
    const expected = instances.map(({ reference }) => reference.getSnapshot().context.trail)
    expect((await snapshots()).map(({ context }) => context.trail)).toEqual(expected)
    expect([...service.called].sort()).toEqual([...referenceService.called].sort())
    expect(await jobsIn('dlq')).toEqual([])
  })
}
