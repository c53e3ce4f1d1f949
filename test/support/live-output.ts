/** Helpers for tests of `ctx.emit` and `hf.watch`. */
import { defineJob, type Holdfast, handle, inThread, type OutputEntry, retry } from 'holdfast'
import type { Backend } from '#dist/src/backends/backend.js'
import type { MessageType } from '#dist/src/backends/protocol/index.js'
import { eventually } from './event.ts'
import { over } from './faulty-backend.ts'

const MODULE = new URL('./handlers/emits.mjs', import.meta.url)

export const emits = defineJob<unknown>('emits', { retry: retry.immediate(5) })

export async function sceneHandler(isolation: 'inline' | 'thread' | 'process' = 'inline') {
  return isolation === 'inline'
    ? handle(emits, (await import(MODULE.href)).default)
    : inThread(emits, MODULE, { isolation })
}

export const range = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index)

export async function collect<Value>(watch: AsyncIterable<OutputEntry<Value>>): Promise<OutputEntry<Value>[]> {
  const entries: OutputEntry<Value>[] = []
  for await (const entry of watch) entries.push(entry)
  return entries
}

export const collectValues = async (watch: AsyncIterable<OutputEntry>): Promise<readonly unknown[]> =>
  (await collect(watch)).map(({ value }) => value)

/** Returns each entry as `attempt:value`. */
export const attemptsAndValues = async (hf: Holdfast, id: string): Promise<readonly string[]> =>
  (await collect(hf.watch(id))).map(({ attempt, value }) => `${attempt}:${value}`)

/** Awaits `onCall` before each store call. */
export const beforeCalls =
  (onCall: (type: MessageType, request: unknown) => unknown) =>
  (backend: Backend): Backend =>
    over(backend, {
      call: async (type, request) => {
        await onCall(type, request)
        return backend.call(type, request)
      },
    })

/** Runs the `workflow` scene through its three suspensions, and returns the id of the job. */
export async function runWorkflow(hf: Holdfast, isolation?: 'inline' | 'thread' | 'process'): Promise<string> {
  const { id } = await hf.enqueue(emits, { scene: 'workflow' })
  const handlers = [await sceneHandler(isolation)]
  const worker = await hf.worker({ handlers, concurrency: 1, poll: 20 })
  for (const signal of ['first', 'second', 'third']) {
    await eventually(async () => {
      const isReached = (await hf.steps(id)).some(({ name }) => name === signal)
      return isReached && (await hf.get(id))?.state === 'scheduled'
    }, `the suspension at '${signal}'`)
    await hf.signal(id, signal, null)
  }
  await hf.result(id)
  await worker.stop()
  return id
}

export const WORKFLOW_OUTPUT = ['start', 'in one', ...range(300), 'waiting', 'resumed', 'in two', 'end'].map(
  (value) => `1:${value}`,
)
