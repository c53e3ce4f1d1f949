/** The two places where an application runs: the memory store in virtual time, and a real store in real time. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type ConnectOptions, connect, type Duration, type Holdfast } from 'holdfast'
import type { Backend } from '#dist/src/backends/backend.js'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { openClient } from '#dist/src/client/client.js'
import { within } from '../../../support/event.ts'
import { over } from '../../../support/faulty-backend.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { type VirtualProcess, World } from '../../../support/simulation/virtual-time.ts'
import { RECOVERY_MS } from '../../../support/wait.ts'

/** One process of the application, with its own client. */
export interface Process {
  readonly hf: Holdfast
  /** Rejects when `signal` aborts. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>
  /** Ends the process without letting its handlers finish. */
  kill(): Promise<void>
}

export interface Environment {
  /** The worker's lease. It is short in virtual time, so that the jobs of a killed process recover in few events. */
  readonly lease: Duration
  /** The time by which every job must finish. Only virtual time has a limit, because a real machine may be slow. */
  readonly limitMs: number
  /** A thread cannot follow virtual time. */
  readonly supportsThreads: boolean
  now(): number
  startProcess(options: ConnectOptions): Promise<Process>
  /** Lets time pass until `work` settles. */
  drive<T>(work: Promise<T>): Promise<T>
  /** Settles as `work` does. In real time, it rejects with a `WaitError` when `progress` stops changing. */
  watch(work: Promise<void>, progress: () => number): Promise<void>
}

/** The maximum latency of a request to the store, and of its reply. */
const LATENCY_MS = 3

/** Connects a process to the shared store. A killed process receives no replies and no notifications. */
function connection(store: Backend, world: World, process: VirtualProcess, random: SeededRandom): Backend {
  const latency = (): number => random.integer(0, LATENCY_MS)
  const delayed =
    <Args extends unknown[]>(listener: (...args: Args) => void) =>
    (...args: Args): void =>
      void process.set(() => listener(...args), latency())
  return over(store, {
    call: (type, request) =>
      new Promise((resolve, reject) => {
        if (!process.isKilled)
          world.after(latency(), () => void store.call(type, request).then(delayed(resolve), delayed(reject)))
      }),
    subscribe: (queues, listener, onCancel) =>
      store.subscribe(queues, delayed(listener), onCancel && delayed(onCancel)),
    onJobsFinished: (queue, listener) => store.onJobsFinished(queue, delayed(listener)),
  })
}

export function virtualEnvironment(seed: number): Environment {
  const random = new SeededRandom(seed)
  const world = new World()
  const server = world.process('store')
  const store = new MemoryBackend('', {
    clock: server,
    ...{ timers: server, random: random.fork() },
    namespace: 'default',
    warn: () => {},
    openDeadlineMs: 1_000,
  })
  return {
    lease: '6s',
    limitMs: 600_000,
    supportsThreads: false,
    now: () => server.now(),
    startProcess: async (options) => {
      const process = world.process('application')
      const backend = connection(store, world, process, random.fork())
      return {
        hf: await openClient({ clock: process, timers: process, random: random.fork(), backend, options }),
        sleep: (ms, signal) =>
          new Promise((resolve, reject) => {
            signal?.throwIfAborted()
            signal?.addEventListener('abort', () => reject(signal.reason), { once: true })
            process.set(resolve, ms)
          }),
        kill: async () => process.kill(),
      }
    },
    drive: async (work) => {
      let isSettled = false
      const settle = (): void => {
        isSettled = true
      }
      work.then(settle, settle)
      await world.run(3_600_000, () => isSettled)
      if (!isSettled) throw new Error('a call did not return within an hour of virtual time')
      return work
    },
    watch: (work) => work,
  }
}

/** All processes are clients in the test's own process, so a kill is approximated by a close without a grace period. */
export function realEnvironment(url: string, namespace: string): Environment {
  return {
    lease: '30s',
    limitMs: Number.POSITIVE_INFINITY,
    supportsThreads: true,
    now: () => Date.now(),
    startProcess: async (options) => {
      const hf = await connect(url, { ...options, namespace })
      return { hf, sleep: (ms, signal) => sleep(ms, undefined, { signal }), kill: () => hf.close({ deadline: 0 }) }
    },
    drive: (work) => work,
    watch: (work, progress) => within(work, 'the application', { progress, idleMs: RECOVERY_MS }),
  }
}
