// Uses one feature of `ctx` per job. Listeners are never removed, as in many libraries, and they refer to the input.
import { setImmediate } from 'node:timers/promises'
import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import Database from 'better-sqlite3'
import { defineEntity, defineEvent, defineLimit, PermanentError, retry } from 'holdfast'
import { durableModel, durableTools } from 'holdfast/ai'

setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc')

/** Returns the bytes that this thread retains, including buffers. */
export async function retainedBytes() {
  for (let round = 0; round < 2; round += 1) {
    await setImmediate()
    collect()
  }
  const heap = getHeapStatistics()
  return heap.used_heap_size + heap.external_memory
}

export const counter = defineEntity('counter', { initial: () => 0 })

let database
export const transaction = (work) => database.transaction(work).immediate(database)

const { signal: abortSignal } = new AbortController()
const listen = (signal, input) => signal.addEventListener('abort', () => input)
const paid = defineEvent('paid')
const quota = defineLimit('quota', [{ limit: 1_000, per: '1s' }])
const LONG = { timeout: '1h' }

export const FEATURES = {
  signal: (ctx, input) => listen(ctx.signal, input),
  log: (ctx, input) => ctx.log.info(input.text),
  progress: (ctx, input) => ctx.progress(input.text.length),
  emit: (ctx, input) => ctx.emit(input.text.length),
  enqueue: (ctx) => ctx.enqueue('child', null),
  enqueueMany: (ctx) => ctx.enqueueMany([{ job: 'child', input: null }]),
  publish: (ctx) => ctx.publish('events', 'ran', null),
  parents: (ctx) => ctx.parents(),
  tempDir: (ctx) => ctx.tempDir(),
  step: (ctx, input) => ctx.step('work', ({ signal }) => listen(signal, input), LONG),
  transaction: (ctx, { path }) => {
    database ??= new Database(path)
    return ctx.transaction('write', () => 1)
  },
  sleep: (ctx) => ctx.sleep('nap', 1),
  waitFor: (ctx) => ctx.waitFor('go', LONG),
  sendEvent: (ctx) => ctx.sendEvent(paid, ctx.jobId, null),
  waitForEvent: (ctx) => Promise.all([ctx.waitForEvent(paid, ctx.jobId, LONG), ctx.sendEvent(paid, ctx.jobId, null)]),
  take: async (ctx) => (await ctx.take(quota, { cost: 2 })).settle(1),
  race: (ctx) => ctx.race([() => ctx.waitFor('never', LONG), () => ctx.sleep('nap', 1)]),
  invoke: (ctx) => ctx.invoke('one', 'child', null),
  invokeMany: (ctx) => ctx.invokeMany('many', 'child', [1, 2]),
  ask: (ctx) => ctx.ask('count', counter, 'key', 'add', null),
  callback: (ctx) => ctx.callback('hook', LONG),
  patched: (ctx) => ctx.patched('change'),
  'a failed step': (ctx, input) => {
    const fail = ({ signal }) => {
      listen(signal, input)
      throw new Error('declined')
    }
    return ctx.step('work', fail, { retry: retry.immediate(2) }).catch(() => {
      throw new PermanentError('declined', { code: 'DECLINED' })
    })
  },
  "an agent with the application's signal": async (ctx, input) => {
    const doGenerate = async (options) => {
      listen(options.abortSignal, input)
      return {
        content: [{ type: 'tool-call', toolCallId: 'call', toolName: 'find', input: '{}' }],
        finishReason: { unified: 'tool-calls' },
        usage: {},
        warnings: [],
      }
    }
    const model = { specificationVersion: 'v3', provider: 'test', modelId: 'test', doGenerate, doStream: doGenerate }
    const tools = durableTools(ctx, { find: { execute: (_, options) => listen(options.abortSignal, input) } })
    await durableModel(ctx, model).doGenerate({ prompt: [], abortSignal })
    await tools.find.execute({}, { toolCallId: 'call', messages: [], abortSignal })
  },
}

export default async function run(input, ctx) {
  if (input === 'measure') return retainedBytes()
  await FEATURES[input.feature](ctx, input)
  return 0
}
