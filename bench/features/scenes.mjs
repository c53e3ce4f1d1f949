// Every feature through its public calls. A scene prepares `count` items on a stage, and returns the part to measure as
// `run`. It can also return the job counts that the store must have afterwards.
import { randomUUID } from 'node:crypto'
import { createMachine } from 'xstate'
import { burst, times, until } from './stage.mjs'

const KEYS = 100
const PAGE = 100
const BATCH = { size: 50, maxWait: '50ms' }
const MODEL = new URL('./model.py', import.meta.url)
const UNREACHED = { limit: 1_000_000, per: '1s' }
const LONG = { timeout: '1d' }
const keyOf = ({ index }) => `key${index % KEYS}`
const withKey = (index) => ({ concurrencyKey: keyOf({ index }) })

/** Enqueues single jobs, and runs them. */
const jobs =
  ({ definition, options, policy, handler = () => 1, enqueue } = {}) =>
  async (stage, count) => {
    const { hf, defineJob, handle, work } = stage
    const job = defineJob('job', definition)
    if (policy) await hf.setPolicy('default', policy)
    const { completed } = await work(handle(job, handler))
    const add = (index) => (enqueue ? enqueue(stage, index) : hf.enqueue(job, { index }, options?.(index)))
    return { run: () => burst(count, add).then(() => completed(count)) }
  }

/** Runs one workflow that has all the items. */
const oneWorkflow = (body) => async (stage, count) => {
  const { hf, handle, job, flow, work } = stage
  const handler = handle(flow, (_input, ctx) => body(ctx, count, job))
  await work(
    handler,
    handle(job, () => 1),
  )
  return { run: async () => (await hf.enqueue(flow, null)).result() }
}

/** The first job starts the interpreter, and does not count. */
const inPython =
  (options) =>
  async ({ hf, job, load, work }, count) => {
    const python = await load('integrations/python/python.js')
    const { completed } = await work(python.inPython(job, MODEL, { concurrency: 1, ...options }))
    await hf.enqueue(job, null).then(() => completed(1))
    return { run: () => burst(count, (index) => hf.enqueue(job, { index })).then(() => completed(count + 1)) }
  }

/** Follows waiting workflows by their ids. Each has two steps, and is read once. */
async function inspected({ hf, machines, suspend }, count) {
  const { jobs } = await suspend(count, 'signal', async (ctx) => {
    for (const name of ['first', 'second']) await ctx.step(name, () => 1)
    await ctx.waitFor('go', LONG)
  })
  async function inspect(index) {
    let isShown = false
    const subscription = machines.inspectJobs(hf, { id: jobs[index].id }, () => (isShown = true))
    await subscription.ready
    subscription.unsubscribe()
    if (!isShown) throw new Error('the inspector has shown nothing')
  }
  return { run: () => burst(count, inspect) }
}

const signals = (send) => async (stage, count) => {
  const { jobs, completed } = await stage.suspend(count, 'signal', (ctx) => ctx.waitFor('go', LONG))
  return { run: () => burst(count, (index) => send(stage, jobs[index].id)).then(() => completed(count)) }
}

const event = (send) => async (stage, count) => {
  const paid = stage.defineEvent('paid')
  const { completed } = await stage.suspend(count, 'event', (ctx) => ctx.waitForEvent(paid, 'key', LONG))
  return { run: () => send(stage, paid).then(() => completed(count)) }
}

/** Returns the scenes of a bulk call, one for each way to make it. */
const bulk = (name, prepare, countsAfter, calls) =>
  Object.entries(calls).map(([through, call]) => [
    name,
    through,
    async (stage, count) => {
      await prepare(stage, count)
      return { run: () => call(stage, count), counts: countsAfter(count) }
    },
  ])

async function readPages(read, count) {
  let [cursor, readCount] = [null, 0]
  do {
    const page = await read(cursor)
    readCount += page.jobs.length
    cursor = page.cursor
  } while (cursor)
  if (readCount !== count) throw new Error(`the list has ${readCount} of ${count} jobs`)
}

const RUNNING = {
  'Delayed job': jobs({ options: () => ({ delay: 100 }) }),
  'Job with a deadline': jobs({ definition: { deadline: '24h' } }),
  'Job with an idempotency key': jobs({ options: (index) => ({ idempotencyKey: `key${index}` }) }),
  'Unique job': jobs({ options: (index) => ({ unique: index }) }),
  'Debounced job': jobs({ options: (index) => ({ debounce: { key: index, wait: 100 } }) }),
  'Job in a sequence': jobs({ definition: { sequence: keyOf } }),
  'Job in a topic': jobs({ definition: { topic: 'orders', key: keyOf } }),
  'Job in a fair queue': jobs({ policy: { fair: true }, options: withKey }),
  'Job under a rate limit': jobs({ policy: { rate: UNREACHED } }),
  'Job under a rate limit per key': jobs({ policy: { ratePerKey: UNREACHED }, options: withKey }),
  'Job that takes from a named limit'(stage, count) {
    const provider = stage.defineLimit('provider', [UNREACHED])
    return jobs({ handler: (_input, ctx) => ctx.take(provider).then(() => 1) })(stage, count)
  },
  'Job with progress and a log line': jobs({
    handler(_input, ctx) {
      ctx.log.info('checked')
      return ctx.progress(0.5)
    },
  }),
  'Job with live output': jobs({ handler: (_input, ctx) => ctx.emit('chunk') }),
  async 'Job in a batch'({ hf, job, handleBatch, work }, count) {
    const completeAll = (batch) => {
      for (const each of batch) each.complete(1)
    }
    const { completed } = await work(handleBatch(job, completeAll, BATCH))
    return { run: () => burst(count, (index) => hf.enqueue(job, { index })).then(() => completed(count)) }
  },
  'Job in Python': inPython(),
  'Job in a Python batch': inPython({ batch: BATCH }),
  async 'Job of `ctx.enqueueMany`'({ hf, job, defineJob, handle, work }, count) {
    const parent = defineJob('parent')
    const requests = times(count, (index) => ({ job, input: { index } }))
    const { completed } = await work(
      handle(parent, (_input, ctx) => ctx.enqueueMany(requests).then(() => 1)),
      handle(job, () => 1),
    )
    return { run: () => hf.enqueue(parent, null).then(() => completed(count + 1)) }
  },
  async 'Job whose result is awaited'({ job, handle, work, fill }, count) {
    await work(handle(job, () => 1))
    return { run: async () => Promise.all((await fill(count)).map((each) => each.result())) }
  },
  async 'Job with a dependency'({ hf, job, handle, work }, count) {
    const { completed } = await work(handle(job, () => 1))
    const children = times(count, (index) => ({ job, input: { index }, options: { after: ['parent'] } }))
    return {
      run: () => hf.enqueueMany([{ job, input: null, as: 'parent' }, ...children]).then(() => completed(count + 1)),
    }
  },
  'Step of a long workflow': oneWorkflow(async (ctx, count) => {
    for (let index = 0; index < count; index += 1) await ctx.step(`step${index}`, () => index)
  }),
  'Sub-job of `invokeMany`': oneWorkflow(async (ctx, count, job) => {
    await ctx.invokeMany('all', job, times(count, Number))
  }),
  async 'Workflow with one sub-job'({ job, flow, handle, work, fill }, count) {
    const caller = handle(flow, (_input, ctx) => ctx.invoke('call', job, null))
    const { completed } = await work(
      caller,
      handle(job, () => 1),
    )
    return { run: () => fill(count, flow).then(() => completed(2 * count)) }
  },
  async 'Message to an entity'({ hf, defineEntity, handleEntity, work }, count) {
    const cart = defineEntity('cart', { workflow: true, initial: () => ({ items: 0 }) })
    const { completed } = await work(handleEntity(cart, { add: (_input, ctx) => ++ctx.state.items }))
    const send = (index) => hf.entity(cart, keyOf({ index })).send('add', null)
    return { run: () => burst(count, send).then(() => completed(count)) }
  },
  async 'Event of a machine'({ hf, machines, work }, count) {
    const states = { off: { on: { FLIP: 'on' } }, on: { on: { FLIP: 'off' } } }
    const light = machines.defineMachine('light', createMachine({ initial: 'off', states }))
    const actors = times(KEYS, (index) => machines.durableActor(hf, light, keyOf({ index })))
    const { completed } = await work(machines.handleMachine(light))
    await burst(KEYS, (index) => actors[index].start()).then(() => completed(KEYS))
    const send = (index) => actors[index % KEYS].send({ type: 'FLIP' })
    return { run: () => burst(count, send).then(() => completed(KEYS + count)) }
  },
  async 'Event of a stream'({ hf }, count) {
    const stream = hf.stream('events')
    let consumedCount = 0
    const consume = (events) => {
      consumedCount += events.length
    }
    await stream.consume('group', consume, { batch: PAGE })
    const publish = (index) => stream.publish('event', { index })
    return { run: () => burst(count, publish).then(() => until(() => consumedCount >= count)) }
  },
  'Adding a schedule': ({ hf, job }, count) => ({
    run: () => burst(count, (index) => hf.schedule(`daily${index}`, job, null, { cron: `${index % 60} 3 * * *` })),
  }),
}

export const plain = jobs()

const QUEUE = { queue: 'default' }
const TENANT = { concurrencyKey: 'acme' }
const finished = (state) => (stage, count) => stage.finish(count, state)
const allIn = (state) => (count) => ({ [state]: count })

/** Gives one tenant `count` jobs, and another as many. */
const twoTenants = ({ job, fill }, count) =>
  Promise.all([TENANT, { concurrencyKey: 'other' }].map((options) => fill(count, job, options)))

const list = ({ hf }, count, filter) =>
  readPages((cursor) => hf.list({ ...filter, limit: PAGE, ...(cursor && { cursor }) }), count)

/** Each entry has the name of one item, the interface, and the scene. */
export const SCENES = [
  ...Object.entries(RUNNING).map(([name, scene]) => [name, 'library', scene]),
  ['Signal to a waiting workflow', 'library', signals(({ hf }, id) => hf.signal(id, 'go', 1))],
  [
    'Signal to a waiting workflow',
    'HTTP',
    signals(({ http }, id) => http(`jobs/${id}/signal`, { requestId: randomUUID(), name: 'go', value: 1 })),
  ],
  ['Waiter of an event', 'library', event(({ hf }, paid) => hf.sendEvent(paid, 'key', 1))],
  ['Waiter of an event', 'CLI', event(({ cli }) => cli('event paid key 1'))],
  ...bulk('Enqueue', () => {}, allIn('queued'), {
    library: ({ fill }, count) => fill(count),
    CLI: ({ cli }, count) => cli('enqueue job --jsonl -', times(count, (index) => `{"index":${index}}`).join('\n')),
    HTTP: ({ http }, count) => burst(count, (index) => http('jobs', { type: 'job', input: { index } })),
  }),
  ...bulk('Cancel', ({ fill }, count) => fill(count), allIn('cancelled'), {
    library: ({ hf }) => hf.cancelMany(QUEUE),
    CLI: ({ cli }) => cli('cancel --all --queue default'),
    HTTP: ({ operation }) => operation('cancel', QUEUE),
  }),
  ...bulk('Cancel of one of two tenants', twoTenants, (count) => ({ cancelled: count, queued: count }), {
    library: ({ hf }) => hf.cancelMany({ ...QUEUE, ...TENANT }),
  }),
  ...bulk('Cancel of a dead letter', finished('dlq'), allIn('dlq'), {
    // A cancelled dead letter is closed, but keeps its state.
    async library({ hf }, count) {
      const { done } = await hf.cancelMany({ ...QUEUE, state: 'dlq' })
      if (done !== count) throw new Error(`${done} of ${count} dead letters were cancelled`)
    },
  }),
  ...bulk('Retry now', ({ job, fill }, count) => fill(count, job, { delay: '1h' }), allIn('queued'), {
    library: ({ hf }) => hf.retryNowMany(QUEUE),
    CLI: ({ cli }) => cli('retry --all --queue default'),
    HTTP: ({ operation }) => operation('retry', { ...QUEUE, states: ['scheduled'] }),
  }),
  ...bulk('Redrive', finished('dlq'), allIn('queued'), {
    library: ({ hf }) => hf.redrive(QUEUE),
    CLI: ({ cli }) => cli('redrive --all --queue default'),
    HTTP: ({ operation }) => operation('redrive', { ...QUEUE, states: ['dlq'] }),
  }),
  ...bulk('Delete', finished('completed'), () => ({ completed: 0 }), {
    library: ({ hf }) => hf.purge('default', { state: 'completed' }),
    CLI: ({ cli }) => cli('purge default --state completed'),
    HTTP: ({ operation }) => operation('remove', { ...QUEUE, states: ['completed'] }),
  }),
  ...bulk('List', finished('completed'), allIn('completed'), {
    library: list,
    CLI: ({ cli }, count) => cli(`jobs --limit ${count}`),
    HTTP: ({ http }, count) =>
      readPages((cursor) => http(`jobs?${new URLSearchParams({ limit: PAGE, cursor: cursor ?? '' })}`), count),
  }),
  ...bulk('List of one of two tenants', twoTenants, (count) => ({ queued: 2 * count }), {
    library: (stage, count) => list(stage, count, { ...QUEUE, ...TENANT }),
  }),
  ['Workflow in `inspectJobs`', 'library', inspected],
]
