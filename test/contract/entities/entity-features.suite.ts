/** Tests entities together with the job features that depend on the store. `test/api/entities` has the others. */
import {
  defineEntity,
  defineJob,
  type HookInput,
  handle,
  handleEntity,
  inThread,
  PermanentError,
  retry,
} from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { describe, expect, it } from 'vitest'
import { HOUR, MINUTE } from '../../support/deduplication.ts'
import { ask, changesIn, double, entityModule, notes, notesHandler, timerJobs } from '../../support/entities.ts'
import { codeOf, eventually } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const handlers = [notesHandler, handle(double, (input) => input * 2)]

export function entityFeaturesSuite({ capabilities, column, harness }: SuiteContext): void {
  describe('a message', () => {
    it('takes effect once after a retry or a replay, and not at all if it is dead-lettered or cancelled', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(notes, 'k')
      const dead = await ref.send('fail', { text: 'dead', attempts: 2 })
      await hf.cancel((await ref.send('add', 'cancelled')).id)
      const running = await ref.send('hang', null)
      const retried = await ref.send('fail', { text: 'a', attempts: 1 })
      await harness().worker(hf, { handlers })
      await eventually(async () => (await hf.get(running.id))?.progress, 'the handler')
      const replay = await hf.replay(dead.id, { input: { text: 'b', attempts: 0 } })
      await hf.cancel(running.id)
      await Promise.all([retried.result(), replay.result()])
      expect([await codeOf(dead.result()), await codeOf(running.result())]).toEqual(['JOB_DEAD', 'JOB_CANCELLED'])
      expect(await changesIn(hf)).toEqual({ state: ['a', 'b'], timers: ['a', 'b'], sent: ['a', 'b'] })
    })

    // The store sees no difference, so one store tests threads.
    it.each(/memory/i.test(column) ? ['inline', 'in a thread'] : ['inline'])(
      'can store the result of plain I/O beside parallel steps, which cannot change the state (%s)',
      async (place) => {
        const hf = await harness().connect()
        const ref = hf.entity(notes, 'k')
        await ref.send('loadBesideSteps', false)
        const wrong = await ref.send('loadBesideSteps', true)
        const handler = place === 'inline' ? notesHandler : inThread(notes, entityModule('notes.mjs'))
        await hf.runUntilEmpty({ handlers: [handler] })
        expect([await ref.state(), (await hf.get(wrong.id))?.dlqCode]).toEqual([['loaded in attempt 2'], 'BAD_STEP'])
      },
    )

    it('holds its entity during a sleep and a sub-job, and a watch of another client sees only the result', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(notes, 'k')
      await ref.send('workflow', null)
      const next = await ref.send('add', 'never', { delay: '1d' })
      await hf.runUntilEmpty({ handlers })
      const watch = (await harness().connect()).entity(notes, 'k').watch()
      expect([(await watch.next()).value, (await hf.get(next.id))?.state]).toEqual([undefined, 'waiting'])
      await harness().advance(11 * MINUTE)
      await harness().worker(hf, { handlers })
      expect((await watch.next()).value).toEqual(['workflow', 2])
    })

    it('is deduplicated by its idempotency key for each entity, also with the longest key', async () => {
      const hf = await harness().connect()
      const refs = ['k', `{/|%'${'é'.repeat(125)}}`].map((key) => hf.entity(notes, key))
      for (const item of 'ab') for (const ref of refs) await ref.send('add', item, { idempotencyKey: 'event-1' })
      await hf.runUntilEmpty({ handlers })
      for (const ref of refs) expect([await ref.state(), (await ref.messages()).jobs.length]).toEqual([['a'], 1])
      const first = await hf.entities(notes, { limit: 1 })
      expect(await hf.entities(notes, { cursor: first.cursor })).toEqual({ keys: [refs[1]?.key], cursor: null })
    })

    it('names its key and type in a failure hook, which a cancelled timer does not run', async () => {
      const report = defineJob<HookInput>('report')
      const entity = defineEntity('hooked', { initial: () => 0, onDead: report, onCancelled: report })
      const handler = handleEntity(entity, {
        start: (_, ctx) => {
          ctx.send(entity, 'other', 'fail', 'sent')
          ctx.setTimer('now', 0, 'fail', 'timer')
          ctx.setTimer('later', '1h', 'fail', 'never')
        },
        fail: () => Promise.reject(new PermanentError('declined')),
      })
      const hf = await harness().connect()
      const seen: unknown[][] = []
      const onReport = handle(report, ({ input, entity }) => void seen.push([input, entity]))
      await harness().worker(hf, { handlers: [handler, onReport] })
      const ref = hf.entity(entity, 'k')
      await ask(ref, 'start')
      await eventually(() => seen.length === 2, 'the onDead hooks')
      for (const { id } of await timerJobs(hf)) await hf.cancel(id)
      await hf.cancel((await ref.send('start', 'cancelled', { delay: '1h' })).id)
      await eventually(() => seen.some(([input]) => input === 'cancelled'), 'the onCancelled hook')
      expect(seen.sort()).toEqual([
        ['cancelled', { key: 'k', message: 'start' }],
        ['sent', { key: 'other', message: 'fail' }],
        ['timer', { key: 'k', message: 'fail' }],
      ])
    })

    it('from a client or a handler waits while its tenant is paused', async () => {
      const entity = defineEntity('seat', { initial: () => 0, concurrencyKey: (key) => key.slice(0, 1) })
      const handler = handleEntity(entity, { ping: (to, ctx) => to && ctx.send(entity, String(to), 'ping', null) })
      const hf = await harness().connect()
      await hf.pause('default', { key: 'a' })
      await hf.entity(entity, 'a1').send('ping', null)
      await hf.entity(entity, 'b1').send('ping', 'a2')
      await hf.runUntilEmpty({ handlers: [handler] })
      expect((await hf.entities(entity)).keys).toEqual(['b1'])
      await hf.resume('default', { key: 'a' })
      await hf.runUntilEmpty({ handlers: [handler] })
      expect((await hf.entities(entity)).keys).toEqual(['a1', 'a2', 'b1'])
    })

    it('encrypts the state, timers and sends, and waits for a worker that has the key', async () => {
      const hf = await harness().connect({ codec: encryption({ current: 'a', keys: { a: Buffer.alloc(32, 1) } }) })
      await hf.entity(notes, 'k').send('fail', { text: 'secret', attempts: 0 })
      await hf.runUntilEmpty({ handlers })
      const ids = (await hf.list()).jobs.map(({ id }) => id)
      const { jobs } = await (await harness().raw()).call('job.get', { ids })
      expect(jobs.map((job) => Buffer.from(job?.payload ?? '').includes('secret'))).toEqual([false, false, false])
      const keyless = await harness().connect()
      expect(await codeOf(keyless.entity(notes, 'k').state())).toBe('VALUE_UNREADABLE')
      const { id } = await keyless.entity(notes, 'k').send('add', 'plain', { maxAttempts: 1 })
      await keyless.runUntilEmpty({ handlers })
      expect((await hf.get(id))?.state).toBe('scheduled')
      await harness().advance(2 * HOUR)
      await hf.runUntilEmpty({ handlers })
      expect(await hf.entity(notes, 'k').state()).toEqual(['secret', 'plain', 'timer secret'])
    })

    if (!capabilities.transactionalEnqueue) return

    it('is sent only if its transaction commits', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(notes, 'k')
      const send = async (...types: string[]) =>
        harness().store.transact?.(async (tx) => {
          for (const [index, type] of types.entries()) await ref.sendTx(tx, type, index)
        })
      expect(await codeOf(send('add', '$invalid'))).toBe('INVALID_ARGUMENT')
      await send('add', 'add')
      await hf.runUntilEmpty({ handlers })
      expect(await ref.state()).toEqual([0, 1])
    })

    it('commits a ctx.transaction once, and does not commit one that changes the state', async () => {
      const hf = await harness().connect()
      let bookings = 0
      const entity = defineEntity('ledger', { initial: () => ({ sum: 0 }), retry: retry.immediate(2) })
      const handler = handleEntity(entity, {
        book: async (isWrong, ctx) => {
          ctx.state.sum += await ctx.transaction('book', () => (isWrong ? ctx.state.sum++ : ++bookings))
          if (ctx.attempt === 1) throw new Error('declined')
        },
      })
      const ref = hf.entity(entity, 'k')
      const wrong = await ref.send('book', true)
      await ref.send('book', false)
      await hf.runUntilEmpty({ handlers: [handler], transaction: (work) => harness().store.transact?.(work) })
      expect((await hf.get(wrong.id))?.lastFailure?.code).toBe('BAD_STEP')
      expect([await ref.state(), bookings, await hf.steps(wrong.id)]).toEqual([{ sum: 1 }, 1, []])
    })
  })
}
