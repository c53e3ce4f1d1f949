// The time from `send` until a subscriber has the next snapshot. Each event also replaces an `after` timer. The main
// figure is for a client without the worker, which learns of the snapshot through the store. Both are in one process.
import { setTimeout } from 'node:timers/promises'
import { assign, createMachine } from 'xstate'
import { defineMachine, durableActor, handleMachine } from '../../../dist/src/xstate/index.js'
import { quantile } from '../../summary.mjs'
import { open, prove } from '../shared.mjs'

export const unit = { name: 'ms at p50', higherIsBetter: false }
export const defaults = { concurrency: 6, jobs: 200, runs: 3 }
export const extra = {
  p99: { name: 'ms at p99', higherIsBetter: false },
  sameClient: { name: "ms at p50 on the worker's client, without pauses", higherIsBetter: false },
  backToBack: { name: 'ms at p50 without pauses', higherIsBetter: false },
}

/** A client limits how often it polls one queue, so events without a pause are reported separately. */
const PAUSE_MS = 50

const count = assign({ count: ({ context }) => context.count + 1 })
export const session = defineMachine(
  'session',
  createMachine({
    context: { count: 0 },
    initial: 'open',
    states: {
      open: { after: { 86400000: 'expired' }, on: { TOUCH: { target: 'open', reenter: true, actions: count } } },
      expired: { type: 'final' },
    },
  }),
)

async function latencies(actor, events, pauseMs) {
  let onSnapshot
  const snapshotAfter = (send) =>
    new Promise((resolve, reject) => {
      onSnapshot = resolve
      send().catch(reject)
    })
  const subscription = actor.subscribe((snapshot) => onSnapshot(snapshot))
  await snapshotAfter(() => actor.start())
  const times = []
  while (times.length < events) {
    if (pauseMs > 0) await setTimeout(pauseMs)
    const startedAt = performance.now()
    const { context } = await snapshotAfter(() => actor.send({ type: 'TOUCH' }))
    prove('machine', context.count, times.push(performance.now() - startedAt))
  }
  subscription.unsubscribe()
  return times
}

export async function run(options) {
  const { jobs, concurrency } = options
  const [hf, other] = [await open(options), await open(options)]
  await hf.worker({ handlers: [handleMachine(session)], concurrency })
  const sameClient = quantile(await latencies(durableActor(hf, session, 'same'), jobs, 0), 0.5)
  const backToBack = quantile(await latencies(durableActor(other, session, 'busy'), jobs, 0), 0.5)
  const times = await latencies(durableActor(other, session, 'paced'), jobs, PAUSE_MS)
  await Promise.all([hf.close(), other.close()])
  return { value: quantile(times, 0.5), extra: { p99: quantile(times, 0.99), sameClient, backToBack } }
}
