/** Tests what may and may not disappear: timers in a purge, erased and idle entities. */
import {
  type Duration,
  defineEntity,
  defineJob,
  type Holdfast,
  type HookInput,
  handle,
  handleEntity,
  PermanentError,
} from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { defineMachine, durableActor, fromJob, handleMachine } from 'holdfast/xstate'
import { pino } from 'pino'
import { describe, expect, it } from 'vitest'
import { createMachine, fromPromise } from 'xstate'
import { HOUR, MINUTE } from '../../../support/deduplication.ts'
import { ask, double, notes, notesHandler, timerJobs } from '../../../support/entities.ts'
import { codeOf, eventually } from '../../../support/event.ts'
import { over } from '../../../support/faulty-backend.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const report = defineJob<HookInput>('report', { queue: 'hooks' })
const person = defineEntity('person', { initial: (): unknown[] => [], onDead: report })
const personHandlers = [
  handle(double, (input) => input * 2),
  handleEntity(person, {
    add: (item, ctx) => void ctx.state.push(item),
    async register(item, ctx) {
      ctx.log.warn({ item }, 'registering')
      await ctx.step('copy', () => item)
      await ctx.invoke('double', double, 1)
      await ctx.emit(item)
      ctx.setTimer('now', 0, 'add', item)
      ctx.setTimer('late', '30d', 'add', item)
    },
    fail: () => Promise.reject(new PermanentError('declined')),
  }),
]
const withHook = [...personHandlers, handle(report, () => undefined)]

const storedIds = async (hf: Holdfast) => (await hf.list({ limit: 500 })).jobs.map(({ id }) => id).sort()

function session(idle?: Duration) {
  const entity = defineEntity('session', { initial: () => 0, ...(idle !== undefined && { idle }) })
  const handler = handleEntity(entity, {
    touch: (_, ctx) => (ctx.state += 1),
    plan: (_, ctx) => ctx.setTimer('later', '30d', 'touch', null),
  })
  return { entity, handlers: [handler] }
}

export function entityRemovalSuite({ harness }: SuiteContext): void {
  async function connectLogged() {
    const codes: string[] = []
    const logger = pino({ level: 'warn' }, { write: (line) => void codes.push(JSON.parse(line).code) })
    return { hf: await harness().connect({ logger }), codes }
  }

  describe('a pending timer', () => {
    it('survives a purge and a removal, as a delayed job and as a message, until it is cancelled', async () => {
      const { hf, codes } = await connectLogged()
      const run = () => hf.runUntilEmpty({ handlers: [notesHandler] })
      const purge = () => hf.purge('default', { state: ['waiting', 'scheduled', 'queued', 'retry_wait'] })
      const ref = hf.entity(notes, 'k')
      for (const text of 'ab') await ref.send('fail', { text, attempts: 0 })
      await run()
      await hf.enqueue(double, 1)
      await harness().advance(10 * MINUTE)
      expect(await purge()).toBe(1)
      expect(codes).toContain('PURGE_INCOMPLETE')
      const id = (await timerJobs(hf)).find(({ entity }) => entity?.timer?.name === 'b')?.id ?? ''
      await expect(hf.remove(id)).rejects.toMatchObject({
        code: 'INVALID_STATE',
        message: expect.stringContaining('cancel'),
      })
      await hf.cancel(id)
      await hf.remove(id)
      await ref.send('add', 'blocker', { delay: '1d' })
      await harness().advance(HOUR)
      await run()
      const { jobs } = await ref.messages({ state: 'waiting' })
      expect(await Promise.all(jobs.map((job) => codeOf(hf.remove(job.id))))).toEqual(['INVALID_STATE'])
      expect(await purge()).toBe(1)
      await run()
      expect(await ref.state()).toEqual(['a', 'b', 'timer a'])
    })
  })

  describe('an erasure', () => {
    it('removes every earlier job despite interruptions, and keeps later messages and other keys', async () => {
      let removals = 0
      const hf = await harness().connect({
        codec: encryption({ current: 'a', keys: { a: Buffer.alloc(32, 1) } }),
        wrap: (backend) =>
          over(backend, {
            call: async (type, request) => {
              const reply = await backend.call(type, request)
              if (type === 'job.remove' && ++removals <= 3) throw new Error('interrupted')
              return reply
            },
          }),
      })
      const run = () => hf.runUntilEmpty({ handlers: withHook })
      const key = `a/"\\%é😀`
      const ref = hf.entity(person, key)
      for (const type of ['register', 'fail']) await hf.entity(person, `${key}2`).send(type, key, { metadata: { key } })
      await run()
      const others = await storedIds(hf)
      const { id } = await ref.send('register', 'private')
      const dead = await ref.send('fail', 'private')
      await run()
      await hf.replay(dead.id)
      await (await harness().connect()).remove(dead.id)
      await hf.cancel((await ref.send('add', 'private')).id)
      await run()
      await harness().advance(10 * MINUTE)
      await hf.maintain()
      const later = [await ref.delete({ erase: true }), await ref.send('add', 'new')]
      const cancelled = await ref.send('add', 'cancelled')
      await hf.cancel(cancelled.id)
      for (let attempt = 0; attempt < 4; attempt += 1) {
        await run()
        await harness().advance(2 * MINUTE)
      }
      expect(await ref.state()).toEqual(['new'])
      expect(await storedIds(hf)).toEqual([...others, cancelled.id, ...later.map((job) => job.id)].sort())
      expect([await hf.logs(id), await hf.steps(id)]).toEqual([[], []])
      expect(await codeOf(ref.delete({ erase: 'yes' } as never))).toBe('INVALID_ARGUMENT')
    })

    it('lets a failure hook run first', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(person, 'k')
      await ref.send('fail', 'private')
      const { id } = await ref.delete({ erase: true })
      await hf.runUntilEmpty({ handlers: personHandlers })
      expect((await hf.get(id))?.state).not.toBe('completed')
      const seen: unknown[] = []
      await hf.runUntilEmpty({ handlers: [handle(report, ({ input }) => void seen.push(input))] })
      await harness().advance(2 * MINUTE)
      await hf.runUntilEmpty({ handlers: personHandlers })
      expect([seen, await storedIds(hf)]).toEqual([['private'], [id]])
    })

    it.each([
      ['add', 'replied'],
      ['fail', 'declined'],
    ])('waits until a job has read the outcome of its ask (%s), and no longer', async (type, outcome) => {
      const hf = await harness().connect()
      const asker = defineJob('asker')
      let seen = ''
      const askerHandler = handle(asker, async (_, ctx) => {
        seen = await ctx.ask('ask', person, 'k', type, 'private').then(() => 'replied', String)
        await ctx.sleep('rest', '30d')
      })
      const caller = await hf.enqueue(asker, null)
      await hf.runUntilEmpty({ handlers: [askerHandler] })
      const { id } = await hf.entity(person, 'k').delete({ erase: true })
      for (const handlers of [withHook, withHook, [askerHandler], withHook]) {
        await hf.runUntilEmpty({ handlers })
        await harness().advance(2 * MINUTE)
      }
      expect(seen).toContain(outcome)
      expect(await storedIds(hf)).toEqual([caller.id, id].sort())
    })

    it('stops and removes the running promise and the invoked job of a machine', async () => {
      const hf = await harness().connect()
      let signal: AbortSignal | undefined
      const hang = fromPromise((call) => {
        signal = call.signal
        return new Promise((resolve) => call.signal.addEventListener('abort', resolve))
      })
      const invoke = [{ src: hang }, { src: fromJob(defineJob('mail', { queue: 'mail' })), input: 'private' }]
      const signup = defineMachine('signup', createMachine({ invoke, after: { [HOUR]: {} } } as never))
      await harness().worker(hf, { handlers: [handleMachine(signup)], concurrency: 4 })
      const actor = durableActor(hf, signup, 'k')
      await actor.start()
      await eventually(async () => signal && (await hf.list({ queue: 'mail' })).jobs.length === 1, 'both invocations')
      await (await actor.delete({ erase: true })).result()
      const left = (await hf.list()).jobs.map(({ entity }) => entity?.message)
      expect([left, signal?.aborted, await actor.getSnapshot()]).toEqual([['$erase'], true, undefined])
    })
  })

  describe('a new idle time', () => {
    it.each([undefined, '90d'] as const)('deletes only the dormant entities (earlier value: %s)', async (earlier) => {
      const hf = await harness().connect()
      const { entity, handlers } = session(earlier)
      const keysAfter = async (hours: number) => {
        await harness().advance(hours * HOUR)
        await hf.runUntilEmpty({ handlers: session('5h').handlers })
        return (await hf.entities(entity)).keys
      }
      for (const key of ['dormant', 'waking']) await hf.entity(entity, key).send('touch', null)
      await hf.entity(entity, 'planned').send('plan', null)
      await hf.runUntilEmpty({ handlers })
      await harness().advance(4 * HOUR)
      await hf.entity(entity, 'recent').send('touch', null)
      await hf.runUntilEmpty({ handlers })
      await hf.entity(entity, 'waking').send('touch', null)
      expect(await keysAfter(2)).toEqual(['planned', 'recent', 'waking'])
      expect(await keysAfter(4)).toEqual(['planned', 'waking'])
      expect(await hf.entity(entity, 'waking').state()).toBe(2)
    })

    it('applies once the workers agree on it, with one check per entity', async () => {
      const hf = await harness().connect()
      const { entity, handlers } = session()
      const old = await harness().worker(hf, { handlers })
      await ask(hf.entity(entity, 'k'), 'touch')
      await eventually(async () => (await hf.workers()).length === 1, 'the heartbeat')
      const next = { handlers: session(1).handlers }
      await hf.runUntilEmpty(next)
      expect(await storedIds(hf)).toHaveLength(1)
      await old.stop()
      await Promise.all([harness().worker(hf, next), harness().worker(hf, next)])
      await eventually(async (see) => see((await hf.entities(entity)).keys.length) === 0, 'the deletion')
      expect((await hf.list()).jobs.filter(({ entity }) => entity?.timer?.id === '$check')).toHaveLength(1)
    })
  })
}
