/** Tests how findings reach a person: `hf.findings()`, the gauge, `doctor --strict` and the chat recipe. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { type ConnectOptions, connect, defineJob, HoldfastError, handle, PermanentError } from 'holdfast'
import { Gauge, Registry } from 'prom-client'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openClient } from '#dist/src/client/client.js'
import { findingsPoster } from '../../../examples/monitoring/post-findings.mjs'
import { runInProcess, startNode } from '../../support/cli.ts'
import { over } from '../../support/faulty-backend.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const refuse = () => Promise.reject(new HoldfastError('STORE_DENIED', 'refused'))

/** Stages a paused queue with one job. `hf` observes the store through `link`, and `client` changes it. */
async function stage(options: ConnectOptions = {}, reason = 'deploy') {
  const { world, process: server, store, client } = virtualClient(() => ({}))
  const done = <T>(work: Promise<T>): Promise<T> => settledAt(world, work, 1e7).then(() => work)
  const sleep = (ms: number) => new Promise<void>((resolve) => server.set(resolve, ms))
  const job = await done(client.enqueue('task', null, { queue: 'mail' }))
  await done(client.pause('mail', { reason }))
  // The reader is loaded on first use, which takes real time.
  await client.findings()
  const link = vi.fn((_type: string): unknown => null)
  const backend = over(store, {
    call: (type, request) => Promise.resolve(link(type)).then(() => store.call(type, request)),
  })
  const process = world.process('observer')
  const platform = { clock: process, timers: process, random: new SeededRandom(1), backend }
  const hf = await openClient({ ...platform, options: { logger: silent, ...options } })
  return { hf, client, job, link, done, sleep, pass: (ms: number) => done(sleep(ms)) }
}

describe('findings()', () => {
  it('reports a failed check beside the other findings, and rejects if it cannot read the store', async () => {
    const { hf, link } = await stage()
    link.mockImplementation((type) => type === 'entity.kinds' && refuse())
    expect(await hf.findings()).toMatchObject([
      { key: 'paused:mail', dashboardPath: '/queues/mail' },
      { kind: 'store_unchecked', text: 'could not check machines: refused' },
    ])
    link.mockImplementation(refuse)
    await expect(hf.findings()).rejects.toMatchObject({ code: 'STORE_DENIED' })
    await hf.close()
    await expect(hf.findings()).rejects.toMatchObject({ code: 'CLOSED' })
  })

  it('waits for a check that the overview leaves pending', async () => {
    const { hf, link } = await stage()
    const gate = new AbortController()
    link.mockImplementation((type) => type === 'entity.kinds' && once(gate.signal, 'abort').then(refuse))
    const findings = hf.findings()
    const response = await hf.dashboard({ authorize: () => 'read' })(new Request('http://localhost/api/overview'))
    expect(await response.json()).toMatchObject({ pendingChecks: ['machines'] })
    gate.abort()
    expect(await findings).toMatchObject([{ kind: 'paused' }, { kind: 'store_unchecked' }])
  })

  it('finds a dead letter behind a flood in another queue', async () => {
    const hf = await connect('memory:', { logger: silent })
    onTestFinished(() => hf.close())
    const [job, error] = [defineJob('task'), new PermanentError('no')]
    await hf.enqueueMany([true, true, false].map((input) => ({ job, input, options: { queue: 'mail' } })))
    await hf.enqueueMany(Array.from({ length: 10_001 }, () => ({ job, input: false })))
    const handlers = [handle(job, (isValid) => isValid || Promise.reject(error))]
    await hf.runUntilEmpty({ handlers, queues: ['mail', 'default'], concurrency: 500 })
    expect(await hf.findings()).toMatchObject([{ key: 'failing:default' }, { key: 'dead_letters:mail' }])
  })
})

describe('the gauge', () => {
  const [UNCHECKED, PAUSED] = ['store_unchecked bad ', 'paused warn mail']
  const parse = (text: string) =>
    Object.fromEntries(
      [...text.matchAll(/^holdfast_findings\{.*kind="(\w+)",level="(\w+)",queue="(\w*)".* (\d+)$/gm)].map(
        ([, kind, level, queue, value]) => [`${kind} ${level} ${queue}`, Number(value)],
      ),
    )

  async function stageGauge(options: ConnectOptions = {}) {
    const staged = await stage({ findingsGauge: true, ...options })
    expect(parse(await staged.hf.metrics())).toEqual({ [UNCHECKED]: 1 })
    const scrapeAfter = async (ms: number) => {
      await staged.pass(ms)
      return parse(await staged.done(staged.hf.metrics()))
    }
    expect(await scrapeAfter(1_000)).toEqual({ [UNCHECKED]: 0, [PAUSED]: 1 })
    return { ...staged, scrapeAfter }
  }

  it("leaves its name to the application's own metric while it is off", async () => {
    const metrics = new Registry()
    const { hf } = await stage({ metrics })
    new Gauge({ name: 'holdfast_findings', help: 'Health warnings', registers: [metrics] }).set(2)
    await stage({ metrics })
    expect(await hf.metrics()).toContain('\nholdfast_findings 2\n')
  })

  it("is added to the application's registry by the clients that enable it", async () => {
    const metrics = new Registry()
    await stage({ metrics })
    await stageGauge({ metrics })
    await stage({ metrics, findingsGauge: true })
  })

  it('is off by default, and rejects an option that is not a boolean', async () => {
    const { hf, link, pass } = await stage()
    await pass(60_000)
    expect(link).not.toHaveBeenCalled()
    expect(parse(await hf.metrics())).toEqual({})
    await expect(connect('memory:', { findingsGauge: 'yes' as never })).rejects.toThrow(/findingsGauge.*true or false/)
  })

  it('clears a resolved finding, and stops refreshing when the client closes', async () => {
    const { hf, client, job, link, scrapeAfter, done, pass } = await stageGauge()
    await done(client.cancel(job.id))
    expect(await scrapeAfter(30_000)).toEqual({ [UNCHECKED]: 0 })
    await done(hf.close())
    link.mockClear()
    await pass(60_000)
    expect(link).not.toHaveBeenCalled()
  })

  it('does not keep the process alive', async () => {
    const program = `import { connect } from 'holdfast'
      const hf = await connect('memory:', { findingsGauge: true })
      while (!/store_unchecked.* 0$/m.test(await hf.metrics())) await new Promise(setImmediate)`
    expect(await startNode(['--input-type=module', '-e', program]).ended).toMatchObject({ code: 0, stderr: '' })
  })

  it.each(['fails', 'hangs'])('is not healthy while the refresh %s, and keeps the last findings', async (fault) => {
    const { link, sleep, scrapeAfter } = await stageGauge({ callDeadline: '1h' })
    link.mockImplementation(fault === 'fails' ? refuse : () => sleep(100_000))
    expect(await scrapeAfter(95_000)).toEqual({ [UNCHECKED]: 1, [PAUSED]: 1 })
    link.mockReset()
    expect(await scrapeAfter(40_000)).toEqual({ [UNCHECKED]: 0, [PAUSED]: 1 })
  })
})

it('fails doctor for a warning only with --strict, and never for a note that is no finding', async () => {
  const hf = await connect('memory:strict', { logger: silent })
  onTestFinished(() => hf.close())
  const doctor = (...flags: string[]) => runInProcess(['doctor', ...flags], { HOLDFAST_URL: 'memory:strict' })
  expect(await doctor('--strict')).toMatchObject({ code: 0, stdout: expect.stringMatching(/^note +durability/m) })
  await hf.enqueue('task', null)
  await hf.pause('default')
  expect((await doctor()).code).toBe(0)
  expect(await doctor('--strict')).toMatchObject({ code: 1, stdout: expect.stringMatching(/^wrong +paused/m) })
})

it('lists dead letters once in doctor', async () => {
  const hf = await connect('memory:dead', { logger: silent, topics: { orders: { partitions: 1 } } })
  onTestFinished(() => hf.close())
  await hf.enqueue('task', null, { topic: 'orders', key: 'a' })
  await hf.failHead('orders', 0)
  const doctor = (flag: string) => runInProcess(['doctor', flag], { HOLDFAST_URL: 'memory:dead' })
  const { checks } = JSON.parse((await doctor('--json')).stdout)
  expect(checks.filter(({ name }) => name.startsWith('dead'))).toMatchObject([{ name: 'dead letters' }])
  expect((await doctor('--strict')).code).toBe(1)
})

describe('the chat recipe', () => {
  async function stageChat(reason?: string) {
    const staged = await stage({}, reason)
    const chat = { status: 200, messages: [] as unknown[] }
    const server = createServer(async (request, response) => {
      const message = await json(request)
      if (chat.status === 200) chat.messages.push(message)
      response.writeHead(chat.status).end()
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void server.close())
    const webhookUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const post = findingsPoster(staged.hf, { webhookUrl, dashboardUrl: 'https://app.test/jobs/' })
    /** Returns the messages of that many checks. */
    const check = async (times = 1) => {
      for (let count = 0; count < times; count += 1) await post()
      return chat.messages.splice(0)
    }
    return { ...staged, chat, check }
  }
  const saying = (text: string) => [{ blocks: [{ text: { text: expect.stringContaining(text) } }, {}] }]
  const resolved = (kind: string) => [{ blocks: [{ text: { text: `Resolved: ${kind}` } }] }]

  it("posts a link to the repair, and users' text only as plain text", async () => {
    const reason = '<!channel> *now* <https://other.test|click>'
    expect(await (await stageChat(reason)).check(2)).toMatchObject([
      {
        text: 'Holdfast has new findings',
        blocks: [
          { text: { type: 'plain_text', emoji: false, text: expect.stringContaining(reason) } },
          { text: { text: '<https://app.test/jobs/queues/mail|Open in the dashboard>' } },
        ],
      },
    ])
  })

  it('posts a finding once although its text changes, and again when it turns bad or returns', async () => {
    const { client, job, check, pass, done } = await stageChat()
    expect(await check(2)).toMatchObject(saying('[warn] mail: paused'))
    await pass(600_000)
    expect(await check()).toEqual([])
    await pass(3_600_000)
    expect(await check()).toMatchObject(saying('[bad] mail: paused'))
    await done(client.cancel(job.id))
    expect(await check(5)).toMatchObject(resolved('paused'))
    await done(client.enqueue('task', null, { queue: 'mail' }))
    expect(await check(2)).toMatchObject(saying('[warn] mail: paused'))
  })

  it('posts neither the start nor the end of a finding that only one check reports', async () => {
    const { client, job, check, done } = await stageChat()
    expect(await check()).toEqual([])
    await done(client.cancel(job.id))
    expect(await check(6)).toEqual([])
  })

  it('posts the queues of one kind as one problem, and again with the queue that joins it', async () => {
    const { client, check, done } = await stageChat()
    const pause = (queue: string) => done(client.pause(queue).then(() => client.enqueue('task', null, { queue })))
    for (let n = 1; n < 20; n += 1) await pause(`queue${n}`)
    const overview = { text: { text: '<https://app.test/jobs/|Open in the dashboard>' } }
    expect(await check(3)).toMatchObject([
      { blocks: [{ text: { text: expect.stringContaining('and 10 more') } }, overview] },
    ])
    await pause('zebra')
    expect(await check(3)).toMatchObject(saying('[warn] zebra: paused'))
  })

  it('posts the end of a problem only after a complete check', async () => {
    const { client, job, link, check, done } = await stageChat()
    link.mockImplementation((type) => type === 'entity.kinds' && refuse())
    expect(await check(2)).toHaveLength(1)
    await done(client.cancel(job.id))
    expect(await check(6)).toEqual([])
    link.mockReset()
    expect(await check()).toMatchObject(resolved('paused'))
  })

  it('retries a failed post, and posts an outage once without repeating the findings after it', async () => {
    const { chat, link, check } = await stageChat()
    chat.status = 429
    await expect(check(2)).rejects.toThrow('429')
    chat.status = 200
    expect(await check()).toMatchObject(saying('paused'))
    link.mockImplementation(refuse)
    expect(await check(2)).toMatchObject(saying('could not read the findings'))
    expect(await check(5)).toEqual([])
    link.mockReset()
    expect(await check(6)).toMatchObject(resolved('store_outage'))
  })
})
