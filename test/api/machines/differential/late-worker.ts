/** Runs one machine with `createActor` and on a worker that can be stopped or kept busy, both in virtual time. */

import { type ConnectOptions, defineJob, handle, type Worker } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { type AnyActorLogic, type AnyStateMachine, createActor, fromPromise } from 'xstate'
import { settledAt, virtualClient } from '../../../support/virtual-client.ts'

export interface Call {
  readonly name: string
  readonly at: number
  end?: 'resolved' | 'aborted'
}

/** Both record their calls. */
export interface Effects {
  promise(name: string, durationMs: number): AnyActorLogic
  action(name: string): () => void
}

const BUSY = defineJob<number>('busy')

export function lateWorker(build: (effects: Effects) => AnyStateMachine, concurrency = 3, options?: ConnectOptions) {
  const { world, process, client: hf } = virtualClient(() => ({}), options)
  const sleep = (ms: number, signal: AbortSignal): Promise<unknown> =>
    new Promise((resolve) => {
      process.set(() => resolve(null), ms)
      signal.addEventListener('abort', resolve)
    })
  const recordingTo = (list: Call[]): Effects => ({
    action: (name) => () => void list.push({ name, at: world.time }),
    promise: (name, durationMs) =>
      fromPromise(async ({ signal }) => {
        const call: Call = { name, at: world.time }
        list.push(call)
        await sleep(durationMs, signal)
        call.end = signal.aborted ? 'aborted' : 'resolved'
      }),
  })
  const calls: Call[] = []
  const referenceCalls: Call[] = []
  const clock = { setTimeout: process.set.bind(process), clearTimeout: process.clear }
  const reference = createActor(build(recordingTo(referenceCalls)), { clock })
  const definition = defineMachine('late', build(recordingTo(calls)))
  const actor = durableActor(hf, definition, 'k')
  const settle = <Value>(work: Promise<Value>): Promise<Value> => settledAt(world, work).then(() => work)
  const busy = handle(BUSY, async (ms, { signal }) => {
    await sleep(ms, signal)
    await hf.enqueue(BUSY, ms)
  })
  let worker: Worker
  return {
    world,
    calls,
    referenceCalls,
    run: (ms: number, isDone?: () => boolean) => world.run(world.time + ms, isDone),
    async start(): Promise<void> {
      reference.start()
      await settle(actor.start())
    },
    async send(type: string): Promise<void> {
      reference.send({ type })
      await settle(actor.send({ type }))
    },
    async startWorker(): Promise<void> {
      worker = await settle(hf.worker({ handlers: [handleMachine(definition), busy], concurrency, prefetch: 0 }))
    },
    stopWorker: () => settle(worker.stop({ deadline: 0 })),
    /** From now on, every job waits for about `waitMs`. */
    async addLoad(waitMs: number): Promise<void> {
      for (let index = 0; index < 2 * concurrency; index += 1) await settle(hf.enqueue(BUSY, waitMs + index))
    },
    /** The state values of the instance and of XState's actor. */
    values: async () => [(await settle(actor.getSnapshot()))?.value, reference.getSnapshot().value],
    unfinishedJobs: async () => (await settle(hf.list({ state: ['scheduled', 'queued', 'running', 'dlq'] }))).jobs,
  }
}
