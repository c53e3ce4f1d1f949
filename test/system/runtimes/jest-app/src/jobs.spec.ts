/** Runs in Jest, whose globals such as `Date`, `Map` and `Error` are not the ones that Node's own modules use. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, defineJob, type Holdfast, HoldfastError, handle, inThread, retry } from 'holdfast'
import { dashboard } from 'holdfast/nest'
import { rehearse } from 'holdfast/testing'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { createMachine, fromPromise } from 'xstate'

const HANDLER = join(__dirname, '../handler.mjs')
const VALUE = {
  date: new Date(5),
  list: [1, { big: 2n ** 70n }],
  map: new Map([[1, new Set(['é'])]]),
  bytes: new Uint8Array([1]),
  floats: new Float64Array([0.5]),
  buffer: Buffer.from('a'),
  url: new URL('https://example.org/'),
}
const job = defineJob('job', { retry: retry.none() })
const folder = mkdtempSync(join(tmpdir(), 'holdfast-jest-'))
const STORES = [
  ['memory', 'memory:'],
  ['SQLite', `sqlite:${join(folder, 'jobs.db')}`],
  ['PostgreSQL', process.env.POSTGRES_URL as string],
  ['Redis', process.env.REDIS_URL as string],
]
let count = 0

afterEach(() => jest.useRealTimers())
afterAll(() => rmSync(folder, { recursive: true }))

describe.each(STORES)('on %s', (_, url) => {
  let hf: Holdfast
  const result = async (input: unknown) => (await hf.enqueue(job, input)).result()
  beforeEach(async () => {
    hf = await connect(url, { namespace: `p${process.pid}-${count++}` })
  })
  afterEach(() => hf.close())

  it('runs a job inline', async () => {
    await hf.worker({ handlers: [handle(job, (input, ctx) => ctx.step('echo', () => input))] })
    expect(await result(VALUE)).toStrictEqual(VALUE)
    // These values come from outside Jest's realm.
    const { url: _url, buffer: _buffer, ...cloneable } = VALUE
    expect(await result(structuredClone(cloneable))).toStrictEqual(cloneable)
  })

  it.each(['thread', 'process'] as const)('runs a job in a %s', async (isolation) => {
    await hf.worker({ handlers: [inThread(job, HANDLER, structuredClone({ isolation }))], concurrency: 1 })
    expect(await result({ value: VALUE })).toStrictEqual({ value: VALUE, isolation })
    await expect(result({ action: 'throw' })).rejects.toMatchObject({ details: { failure: { message: 'rejected' } } })
  })

  it('records an error of a Node module', async () => {
    await hf.worker({ handlers: [handle(job, () => readFileSync(join(folder, 'missing')))] })
    const failed = result(null)
    await expect(failed).rejects.toBeInstanceOf(HoldfastError)
    await expect(failed).rejects.toMatchObject({ details: { failure: { code: 'ENOENT' } } })
  })

  it('returns records that equal literals', async () => {
    const { id } = await hf.enqueue(job, { to: ['ada'] }, { runAt: new Date(4e12), metadata: { tenant: 'a' } })
    const record = await hf.get(id)
    expect(record?.input).toStrictEqual({ to: ['ada'] })
    expect(record?.metadata).toEqual({ tenant: 'a' })
  })
})

it.each(STORES.slice(0, 2))('runs jobs with fake timers on %s', async (_, url) => {
  jest.useFakeTimers()
  const hf = await connect(url, { namespace: 'fake' })
  await hf.enqueue(job, null)
  expect(await hf.runUntilEmpty({ handlers: [handle(job, () => 1)] })).toBe(1)
  await hf.close()
})

it.each(STORES.slice(2))('runs jobs with fake timers and the real nextTick on %s', async (_, url) => {
  jest.useFakeTimers({ doNotFake: ['nextTick'] })
  const hf = await connect(url, { namespace: `fake-${process.pid}` })
  await hf.enqueue(job, null)
  expect(await hf.runUntilEmpty({ handlers: [handle(job, () => 1)] })).toBe(1)
  await hf.close()
})

it('makes a delayed job due when the fake clock advances', async () => {
  jest.useFakeTimers()
  const hf = await connect('memory:')
  const handlers = [handle(job, () => 1)]
  await hf.enqueue(job, null, { delay: '1d' })
  expect(await hf.runUntilEmpty({ handlers })).toBe(0)
  jest.advanceTimersByTime(86_400_000)
  expect(await hf.runUntilEmpty({ handlers })).toBe(1)
  await hf.close()
})

it('explains why a SQLite file cannot be opened', async () => {
  await expect(connect(`sqlite:${join(folder, 'absent.db')}?mode=rw`)).rejects.toBeInstanceOf(HoldfastError)
  writeFileSync(join(folder, 'text.db'), 'not a database'.repeat(100))
  await expect(connect(`sqlite:${join(folder, 'text.db')}`)).rejects.toMatchObject({ code: 'STORE_CORRUPT' })
})

it('rehearses a handler with crashes', async () => {
  const handler = handle(job, async (input, ctx) => {
    await ctx.sleep('wait', '1d')
    return ctx.step('echo', () => input)
  })
  expect((await rehearse(handler, VALUE, { crash: 'everywhere' })).output).toStrictEqual(VALUE)
})

it('runs an XState machine', async () => {
  const hf = await connect('memory:')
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
  expect((await actor.waitFor((snapshot) => snapshot.matches('finished'), { timeout: '30s' })).value).toBe('finished')
  await hf.close()
})

it('loads the modules that are imported on demand', async () => {
  const hf = await connect('memory:', { topics: { orders: { partitions: 2 } } })
  const ordered = defineJob('ordered', { topic: 'orders', key: () => 'key' })
  await hf.worker({ handlers: [handle(ordered, () => 1)] })
  expect(await (await hf.enqueue(ordered, null)).result()).toBe(1)
  expect(await hf.metrics()).toMatch(/^holdfast_/m)
  expect(dashboard(hf, { authorize: () => 'act' })).toBeInstanceOf(Function)
  await hf.close()
})
