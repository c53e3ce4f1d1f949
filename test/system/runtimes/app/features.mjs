// Uses each main feature on the store in STORE, and prints one JSON object: for each feature, "ok" or the error.
// FEATURES selects features by name.
import assert from 'node:assert/strict'
import { AsyncLocalStorage } from 'node:async_hooks'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import { connect, defineJob, handle, handleBatch, inThread, isHoldfastError, retry } from 'holdfast'
import { dashboard } from 'holdfast/node'
import { rehearse } from 'holdfast/testing'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { createMachine, fromPromise } from 'xstate'

const HANDLER = new URL('./handler.mjs', import.meta.url)
const CLI = 'node_modules/holdfast/dist/src/cli/main.js'
const VALUE = {
  date: new Date(5),
  big: 2n ** 70n,
  map: new Map([[1, new Set(['é'])]]),
  bytes: new Uint8Array([1]),
  buffer: Buffer.from('a'),
  url: new URL('https://example.org/'),
}
const job = defineJob('job', { retry: retry.none() })
const result = async (hf, ...args) => (await hf.enqueue(...args)).result({ timeout: '60s' })
const failure = (hf, ...args) => result(hf, ...args).then(assert.fail, (error) => error.details.failure?.code ?? error)

async function isolated(hf, isolation) {
  const short = defineJob('short', { retry: retry.none(), timeout: '1s' })
  await hf.worker({ handlers: [job, short].map((each) => inThread(each, HANDLER, { isolation })) })
  assert.deepEqual(await result(hf, job, { value: VALUE }), { value: VALUE, isolation })
  assert.equal(await failure(hf, job, { action: 'throw' }), 'PERMANENT_ERROR')
  assert.equal(await failure(hf, job, { action: 'exit' }), 'PANIC')
  assert.equal(await failure(hf, short, { action: 'spin' }), 'TIMEOUT')
  assert.deepEqual(await result(hf, job, { value: 1 }), { value: 1, isolation })
}

async function heapLimit(hf, isolation) {
  await hf.worker({ handlers: [inThread(job, HANDLER, { isolation, maxHeapMb: 64 })] })
  await assert.rejects(result(hf, job, { action: 'allocate' }), /ran out of memory/)
}

const FEATURES = {
  async 'one copy'() {
    assert.equal(createRequire(import.meta.url)('holdfast').connect, connect)
  },
  async inline(hf) {
    await hf.worker({ handlers: [handle(job, (input) => input)] })
    assert.deepEqual(await result(hf, job, VALUE, { delay: 20 }), VALUE)
  },
  async retries(hf) {
    const flaky = defineJob('flaky')
    await hf.worker({ handlers: [handle(flaky, (_, { attempt }) => (attempt === 1 ? assert.fail() : attempt))] })
    assert.equal(await result(hf, flaky, null), 2)
  },
  async batches(hf) {
    const jobs = await Promise.all([1, 2, 3].map((input) => hf.enqueue(job, input)))
    const double = (batch) => {
      for (const each of batch) each.complete(each.input * 2)
    }
    await hf.worker({ handlers: [handleBatch(job, double, { size: 3 })] })
    assert.deepEqual(await Promise.all(jobs.map((each) => each.result({ timeout: '30s' }))), [2, 4, 6])
  },
  async 'async context'(hf) {
    const storage = new AsyncLocalStorage()
    const handler = handle(job, (input) => {
      const inherited = storage.getStore()
      storage.enterWith(input)
      return inherited
    })
    await storage.run('worker', () => hf.worker({ handlers: [handler] }))
    for (const input of ['first', 'second'])
      assert.equal(await storage.run('request', () => result(hf, job, input)), 'worker')
  },
  threads: (hf) => isolated(hf, 'thread'),
  processes: (hf) => isolated(hf, 'process'),
  'thread heap limit': (hf) => heapLimit(hf, 'thread'),
  'process heap limit': (hf) => heapLimit(hf, 'process'),
  async 'lease renewal'(hf, namespace) {
    // The handler blocks the event loop for longer than its lease. Another process then recovers any expired lease.
    // The lease is long enough for the renewing thread to start on a busy machine.
    const blocking = defineJob('blocking', { retry: retry.none(), lease: '12s' })
    const handler = handle(blocking, (_, { attempt }) => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 12_500)
      const args = [CLI, 'maintain', '--url', process.env.STORE, '--namespace', namespace]
      if (process.env.STORE !== 'memory:')
        execFileSync(process.execPath, process.versions.deno ? ['run', '--allow-all', ...args] : args)
      return attempt
    })
    await hf.worker({ handlers: [handler] })
    assert.equal(await result(hf, blocking, null), 1)
  },
  async steps(hf) {
    let calls = 0
    const handler = handle(job, async (_, ctx) => {
      await ctx.step('count', () => (calls += 1))
      await ctx.sleep('suspend', 1_100)
      return calls
    })
    await hf.worker({ handlers: [handler] })
    assert.equal(await result(hf, job, null), 1)
    assert.equal((await rehearse(handler, null)).runs, 2)
  },
  async 'sub-jobs'(hf) {
    const child = defineJob('child')
    const parent = handle(job, (input, ctx) => ctx.invokeMany('children', child, input))
    await hf.worker({ handlers: [parent, handle(child, (input) => input * 2)] })
    assert.deepEqual(await result(hf, job, [1, 2]), [2, 4])
  },
  async 'live output'(hf) {
    await hf.worker({ handlers: [handle(job, (input, ctx) => ctx.emit(input))] })
    const values = []
    for await (const { value } of hf.watch((await hf.enqueue(job, 'token')).id)) values.push(value)
    assert.deepEqual(values, ['token'])
  },
  async machines(hf) {
    const machine = createMachine({
      initial: 'waiting',
      states: {
        waiting: { after: { 1: 'working' } },
        working: { invoke: { src: fromPromise(async () => 1), onDone: 'finished' } },
        finished: {},
      },
    })
    const definition = defineMachine('machine', machine)
    await hf.worker({ handlers: [handleMachine(definition)] })
    const actor = durableActor(hf, definition, 'key')
    await actor.start()
    await actor.waitFor((snapshot) => snapshot.matches('finished'), { timeout: '30s' })
  },
  async schedules(hf) {
    await hf.schedule('tick', job, null, { cron: '* * * * * *', timeZone: 'Europe/Berlin' })
    await new Promise((resolve, reject) => hf.worker({ handlers: [handle(job, resolve)] }).catch(reject))
  },
  async topics(hf) {
    const ordered = defineJob('ordered', { topic: 'orders', key: () => 'key' })
    const seen = []
    await hf.enqueue(ordered, 1)
    await hf.worker({ handlers: [handle(ordered, (input) => seen.push(input))] })
    await result(hf, ordered, 2)
    assert.deepEqual(seen, [1, 2])
  },
  async streams(hf) {
    await hf.stream('events').publish('created', VALUE)
    assert.deepEqual((await hf.stream('events').readNext('group'))[0].value, VALUE)
  },
  async metrics(hf) {
    await hf.enqueue(job, null)
    assert.match(await hf.metrics(), /^holdfast_/m)
  },
  async dashboard(hf) {
    const { id } = await hf.enqueue(job, null)
    const server = createServer(dashboard(hf, { authorize: () => 'act' })).listen(0, '127.0.0.1')
    await once(server, 'listening')
    const get = async (path) => (await fetch(`http://127.0.0.1:${server.address().port}${path}`)).text()
    try {
      assert.match(await get('/'), /<base href="\/">/)
      assert.ok((await get(`/api/jobs/${id}`)).includes('"queued"'))
    } finally {
      server.close()
      server.closeAllConnections()
    }
  },
}

const outcomes = {}
for (const [index, name] of (process.env.FEATURES?.split(',') ?? Object.keys(FEATURES)).entries()) {
  let hf
  try {
    const options = { namespace: `p${process.pid}-${index}`, topics: { orders: { partitions: 2 } } }
    hf = await connect(process.env.STORE, options)
    await FEATURES[name](hf, options.namespace)
    outcomes[name] = 'ok'
  } catch (error) {
    outcomes[name] = isHoldfastError(error) ? `${error.code}: ${error.message}` : error.stack
  }
  await hf?.close()
}
console.log(JSON.stringify(outcomes))
