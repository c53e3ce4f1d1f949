/** The commands for entities and sequences. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { connect, defineEntity, handleEntity } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { expect, it, onTestFinished } from 'vitest'
import { createMachine, fromPromise } from 'xstate'
import orderHandler, { order } from '../../support/chart-machines.mjs'
import { cliOnFile, runJson, temporaryFolder } from '../../support/cli.ts'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'

const folder = temporaryFolder()

const MODULE = `
import { defineEntity, handleEntity } from '${new URL('../../../dist/src/index.js', import.meta.url)}'
export default handleEntity(defineEntity('cart', { queue: 'shop', initial: () => [] }), {
  add(item, ctx) {
    ctx.state.push(item)
    ctx.setTimer('remind', '1d', 'add', null)
  },
})
`

it('sends first messages, runs them with work, and lists, shows and deletes the entities', async () => {
  const { url, text, json } = await cliOnFile(join(folder, 'carts.db'))
  writeFileSync(join(folder, 'cart.mjs'), MODULE)
  const work = () => runJson(['work', join(folder, 'cart.mjs'), '--until-empty', '--url', url])
  const flags = ['--queue', 'shop', '--force', '--idempotency-key', 'first']
  const send = (key: string) => json('entity', 'send', 'cart', key, 'add', '{"queue":1}', ...flags)
  expect(await text('entities')).toContain('No entities.')
  const { id } = await send('a b')
  expect(await send('a b')).toEqual({ id, deduplicated: true })
  for (const key of ['a c', 'z']) await send(key)
  await work()

  expect(await text('entities')).toMatch(/^cart +shop +3 +0 +-$/m)
  expect(await text('entities', 'cart', '--prefix', 'a', '--limit', '1')).toMatch(
    /^a b +1 +1 .*\nMore: --cursor='a b'/m,
  )
  expect((await json('entities', 'cart', '--prefix', 'a', '--cursor', 'a b')).entities).toMatchObject([{ key: 'a c' }])
  expect(await text('job', id)).toMatch(
    /^sequence +cart\/a b\nmessage +add\nentity +holdfast entity show --queue=shop cart 'a b'$/m,
  )

  await text('entity', 'delete', 'cart', 'a b', '--yes')
  const show = ['entity', 'show', 'cart', 'a b']
  expect((await json(...show)).state).toEqual([{ queue: 1 }])
  expect(await text(...show)).toMatch(
    /remind sends add.*Pending messages \(1\).*\$delete.*history.*\(add\) +completed/s,
  )
  await work()
  expect(await json(...show)).toMatchObject({ record: null, pendingCount: 0, history: { jobs: [{}, { id }] } })
  const erasure = await json('entity', 'delete', 'cart', 'a b', '--erase', '--yes')
  await work()
  expect((await json(...show)).history.jobs).toMatchObject([{ id: erasure.id }])
})

it('rejects mistyped names, types and flags without sending a message', async () => {
  const { url, run, json } = await cliOnFile(join(folder, 'typos.db'))
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  const handlerIn = (queue: string) =>
    handleEntity(defineEntity('cart', { queue, initial: () => 0 }), { add: () => queue })
  await hf.worker({ handlers: [handlerIn('eu'), handlerIn('us')] })
  await eventually(async () => (await hf.workers())[0], 'the first heartbeat')
  for (const [command, problem] of Object.entries({
    'entity send catr k add': 'did you mean cart?',
    'entity send cart k add': 'queues eu, us; pass --queue',
    'entity send cart k ad --queue eu': 'Choose one of add',
    'entity send cart k --queue eu': 'missing argument',
    'entity delete cart k --queue eu': 'pass --yes',
    'entity delete cart k l --yes': "unexpected argument 'l'",
    'entity show cart k --force': 'only applies to entity send',
    'entities --prefix k': 'holdfast entities NAME',
  }))
    expect(await run(...command.split(' '))).toMatchObject({ code: 2, stderr: expect.stringContaining(problem) })
  expect((await hf.list()).jobs).toEqual([])
  expect(await hf.result((await json('entity', 'send', 'cart', 'k', 'add', '--queue', 'us')).id)).toBe('us')
})

it('enqueues into a sequence, and lists its jobs', async () => {
  const { json } = await cliOnFile(join(folder, 'sequences.db'))
  for (const key of ['a', 'b', 'a']) await json('enqueue', 'apply', '1', '--sequence', key)
  expect((await json('jobs', '--sequence', 'a')).jobs).toMatchObject([{ state: 'waiting' }, { state: 'queued' }])
})

it('lists the instances of a machine that are in one state, in pages', async () => {
  const { url, json } = await cliOnFile(join(folder, 'orders.db'))
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  for (const key of ['a', 'b', 'c', 'd']) await durableActor(hf, order, key).start()
  for (const key of ['b', 'd']) await durableActor(hf, order, key).send({ type: 'CANCEL' })
  await hf.runUntilEmpty({ handlers: [orderHandler] })
  const list = (...flags: string[]) => json('entities', 'order', '--limit', '1', '--state', ...flags)
  expect(await list('cancelled')).toMatchObject({ entities: [{ key: 'b' }], cursor: 'b' })
  expect(await list('order.cancelled', '--cursor', 'b')).toMatchObject({ entities: [{ key: 'd' }], cursor: null })
  expect((await list('unpaid', '--entered-before', '1h')).entities).toEqual([])
  expect(await json('entities', 'order', '--state', 'unpaid', '--send', 'CANCEL', '--force', '--yes')).toMatchObject({
    sent: 2,
  })
  await hf.runUntilEmpty({ handlers: [orderHandler] })
  expect((await hf.entities(order, { state: 'cancelled' })).keys).toEqual(['a', 'b', 'c', 'd'])
})

it('reports, lists and resumes failed machines', async () => {
  const { url, text, json } = await cliOnFile(join(folder, 'failed.db'))
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  let isDown = true
  const src = fromPromise(async () => isDown && Promise.reject(new Error('the bank is down')))
  const payment = defineMachine('payment', createMachine({ invoke: { src } }))
  const run = () => hf.runUntilEmpty({ handlers: [handleMachine(payment)] })
  await durableActor(hf, payment, 'a').start(undefined)
  await run()
  expect(await text('doctor')).toContain('machine payment stopped')
  expect((await json('entities', 'payment', '--status', 'error')).entities).toMatchObject([{ key: 'a' }])
  expect(await json('entities', 'payment', '--resume', '--yes')).toMatchObject({ sent: 1 })
  isDown = false
  await run()
  expect((await hf.entities(payment, { status: 'active' })).keys).toEqual(['a'])
})
