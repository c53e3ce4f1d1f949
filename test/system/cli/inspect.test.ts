/** The events that `holdfast inspect` sends to the inspector's page. */
import { randomBytes } from 'node:crypto'
import { get } from 'node:http'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { StatelyInspectionEvent } from '@statelyai/inspect'
import { connect, defineEvent, defineJob, handle } from 'holdfast'
import { fileBlobs } from 'holdfast/blobs'
import { encryption } from 'holdfast/encryption'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { expect, it, onTestFinished } from 'vitest'
import { createMachine, fromPromise, setup } from 'xstate'
import { approvalSignal } from '#dist/src/core/approvals.js'
import { startCli, temporaryFolder } from '../../support/cli.ts'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { expectValidSnapshots, showsIn, snapshotsOf, storyOf } from '../../support/stately.ts'

const url = `sqlite:${join(temporaryFolder(), 'jobs.db')}`

/** Runs the command, and reads the events as its page does. */
async function startInspect(...words: string[]) {
  const { child } = startCli(['inspect', ...words, '--url', url, '--json', '--inspector', 'http://127.0.0.1'])
  const printed = await new Promise<string>((resolve) => child.stdout?.once('data', resolve))
  const messages: StatelyInspectionEvent[] = []
  const lines: string[] = []
  const request = get(JSON.parse(printed).url.replace('/?', '/events?'), (response) =>
    createInterface(response)
      .on('error', () => {})
      .on('line', (line) => {
        if (lines.at(-1) === 'event: message') messages.push(JSON.parse(line.slice('data: '.length)))
        lines.push(line)
      }),
  )
  onTestFinished(() => {
    request.destroy()
    child.kill('SIGKILL')
  })
  return { messages, lines, shows: showsIn(messages) }
}

it("masks the passwords in a job's error, and keeps the rest of it", async () => {
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  const sync = defineJob('sync')
  const message = 'postgres://app:hunter2@db/shop is down\nsee "https://status.test/?token=hunter2"'
  const job = await hf.enqueue(sync, null, { maxAttempts: 1 })
  await hf.worker({ handlers: [handle(sync, () => Promise.reject(new Error(message)))] })
  await expect(job.result()).rejects.toThrow('postgres://***@db/shop is down')

  const inspector = await startInspect(job.id)
  await inspector.shows(job.id, 'dlq')
  const events = JSON.stringify(inspector.messages)
  expect(events).not.toContain('hunter2')
  expect(events).toContain(JSON.stringify('postgres://***@db/shop is down\nsee "https://status.test/?token=***"'))
})

it("sends a workflow's steps and signals without their values", async () => {
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  const order = defineJob<string, string>('order', { workflow: true })
  const shipped = defineEvent<string>('shipped')
  const handler = handle(order, async (_input, ctx) => {
    await ctx.step('charge', () => 'SECRET')
    await ctx.waitFor('approved', { timeout: '1h' })
    await ctx.waitFor('tool:refund:1:approval', { signal: approvalSignal('SECRET'), timeout: '1h' })
    await ctx.waitForEvent(shipped, 'SECRET', { timeout: '1h' })
    return 'SECRET'
  })
  const { id } = await hf.enqueue(order, 'SECRET', { metadata: { note: 'SECRET' } })
  await hf.signal(id, 'approved', 'SECRET')
  await hf.signal(id, approvalSignal('SECRET'), 'SECRET')
  await hf.worker({ handlers: [handler] })
  const { messages, lines, shows } = await startInspect(id)
  await shows('shipped', 'waiting')
  await hf.sendEvent(shipped, 'SECRET', 'SECRET')
  await shows(id, 'completed')
  expect(storyOf(messages)).toEqual(
    expect.arrayContaining([`charge is created by ${id}`, `${id} gets signal.approved`, `${id} gets signal.shipped`]),
  )
  expectValidSnapshots(messages)
  expect(lines.join()).not.toContain('SECRET')
})

it("follows a machine's instance by name and key, without its context or the values of its events", async () => {
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  const machine = setup({ actors: { charge: fromPromise(async () => 'SECRET') } }).createMachine({
    id: 'shop.cart',
    context: { card: 'SECRET' },
    initial: 'open',
    states: {
      open: { on: { PAY: { target: 'paying', guard: () => true } }, after: { 3600000: '#closed' } },
      paying: {
        type: 'parallel',
        states: {
          money: {
            initial: 'due',
            states: {
              due: { invoke: { id: 'charge', src: 'charge', onDone: 'paid' } },
              paid: {},
            },
          },
          goods: {},
        },
        on: { SHIP: 'checking' },
      },
      checking: { always: 'closed' },
      closed: { id: 'closed', type: 'final' },
    },
  })
  const cart = defineMachine('cart', machine)
  await hf.worker({ handlers: [handleMachine(cart)] })
  const actor = durableActor(hf, cart, 'c-1')
  await actor.start()
  await actor.waitFor((snapshot) => snapshot.matches('open'))
  const { messages, lines, shows } = await startInspect('cart', 'c-1')
  await shows('cart', 'open')
  await actor.send({ type: 'PAY', card: 'SECRET' })
  await shows('cart', { paying: { money: 'paid', goods: {} } })
  await actor.send({ type: 'SHIP' })
  await shows('cart', 'closed')
  expect(storyOf(messages).filter((line) => !line.endsWith('xstate.init'))).toEqual([
    'cart is created',
    ...['PAY', 'xstate.done.actor.charge', 'SHIP'].map((type) => `cart gets ${type}`),
  ])
  expect(snapshotsOf(messages, 'cart').at(-1)?.status).toBe('done')
  expectValidSnapshots(messages)
  const [announced] = messages.filter((message) => message.type === '@xstate.actor')
  const { open } = createMachine(JSON.parse(announced?.definition ?? '')).states
  const targets = [...(open?.transitions.values() ?? [])].flat().map(({ target }) => target?.[0]?.id)
  expect(targets).toEqual(['shop.cart.paying', 'closed'])

  await actor.delete()
  await eventually(async () => (await hf.entities(cart)).keys.length === 0, 'the deletion')
  await actor.start()
  await shows('cart', 'open')
  expect(storyOf(messages).filter((line) => line === 'cart is created')).toHaveLength(2)
  expect(lines.join()).not.toContain('SECRET')
})

it.each([
  ['encrypted', { codec: encryption({ current: 'a', keys: { a: Buffer.alloc(32, 1) } }) }, 1],
  ['large', { blobs: fileBlobs(temporaryFolder()) }, 300_000],
])('shows the states of an instance that is %s, without access to its data', async (name, options, bytes) => {
  const hf = await connect(url, { logger: silent, ...options })
  onTestFinished(() => hf.close())
  const context = { card: 'SECRET', photo: randomBytes(bytes).toString('base64') }
  const states = { open: { on: { PAY: 'paid' } }, paid: { type: 'final' } } as const
  const definition = defineMachine(name, createMachine({ context, initial: 'open', states }))
  await hf.worker({ handlers: [handleMachine(definition)] })
  const actor = durableActor(hf, definition, 'SECRET')
  await actor.start()
  await actor.waitFor((snapshot) => snapshot.matches('open'))
  const { messages, lines, shows } = await startInspect(name, 'SECRET')
  await shows(name, 'open')
  await actor.send({ type: 'PAY', card: 'SECRET' })
  await shows(name, 'paid')
  expectValidSnapshots(messages)
  expect(lines.filter((line) => line.includes('shows no events'))).toHaveLength(1)
  expect(lines.join()).not.toContain('SECRET')
})

it('rejects an unknown machine, and one whose chart no worker has published', async () => {
  const run = (...words: string[]) =>
    startCli(['inspect', ...words, '--url', url, '--inspector', 'http://127.0.0.1']).ended
  await (await connect(url, { logger: silent })).close()
  expect((await run('basket', 'b-1')).stderr).toContain('no records and no live worker')
  expect((await run('basket', 'b-1', '--queue', 'default')).stderr).toContain('start a worker')
})
