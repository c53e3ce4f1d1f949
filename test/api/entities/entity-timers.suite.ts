/** Tests the order of timers and messages, repeating timers, and the timers that a client sets. */
import { defineEntity, type Holdfast, handleEntity, PermanentError } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { HOUR } from '../../support/deduplication.ts'
import { Disturbances } from '../../support/disturbances.ts'
import { timerJobs } from '../../support/entities.ts'
import { within } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

/** A note is added to the log, and can clear and set timers whose messages are further notes. */
interface Note {
  text: string
  clear?: string
  set?: { name: string; at: number; note: Note; every?: number }[]
}

const log = defineEntity<string[], { note: Note }>('log', { initial: () => [] })

function createHandlers(onNote: (text: string, sentAt: number) => void = () => {}) {
  return [
    handleEntity(log, {
      note: ({ text, clear, set = [] }, ctx) => {
        onNote(text, ctx.sentAt)
        ctx.state.push(text)
        if (clear) ctx.clearTimer(clear)
        for (const { name, at, note, every } of set) ctx.setTimer(name, new Date(at), 'note', note, { every })
      },
    }),
  ]
}

const failing = (failed: string, calls: string[] = []) =>
  createHandlers((text) => {
    calls.push(text)
    if (text === failed) throw new PermanentError('declined')
  })

/** False for a prefetched job that a slow worker releases. */
const hasRun = (ack): boolean => ack.kind !== 'release' || ack.delayMs !== undefined || ack.yieldTo !== undefined

const deadLetters = async (hf: Holdfast) => (await hf.list({ state: 'dlq' })).jobs

/** An entity that handles every timer at its due time. */
class Model {
  readonly texts: string[] = []
  #timers: NonNullable<Note['set']> = []

  send(note: Note, time: number): void {
    while (this.#timers[0] && this.#timers[0].at < time) this.#handle(this.#timers.shift()?.note as Note)
    this.#handle(note)
  }

  #handle({ text, clear, set = [] }: Note): void {
    if (text === 'fails') return
    this.texts.push(text)
    const kept = this.#timers.filter(({ name }) => name !== clear && !set.some((timer) => timer.name === name))
    this.#timers = [...kept, ...set].sort((left, right) => left.at - right.at)
  }
}

export function entityTimersSuite({ harness }: SuiteContext): void {
  const handlers = createHandlers()

  describe('a timer', () => {
    // Guarantees: Y6.
    it.each(seeds(2))('keeps the order of a model while workers stop, deploy and fill up: seed %i', async (seed) => {
      const random = new SeededRandom(seed)
      const hf = await harness().connect()
      const disturbances = new Disturbances(harness(), hf, { handlers: failing('fails'), concurrency: 3, random })
      const start = harness().now()
      const names = ['a', 'b', 'c', 'd']
      // Messages are sent on the hour, and timers are due at half past.
      const noteAt = (hour: number, depth: number): Note => ({
        text: random.chance(0.1) ? 'fails' : `${hour}/${depth}/${random.integer(0, 999)}`,
        ...(random.chance(0.3) && { clear: random.pick(names) }),
        set: names
          .filter(() => depth < 3 && random.chance(0.3))
          .map((name) => {
            const due = hour + random.integer(Math.min(depth, 1), 2)
            return { name, at: start + (due + 0.5) * HOUR, note: noteAt(due, depth + 1) }
          }),
      })
      const entities = names.map((key) => ({ ref: hf.entity(log, key), model: new Model() }))
      const sendToAll = (note: () => Note) =>
        entities.map(({ ref, model }) => {
          const sent = note()
          model.send(sent, harness().now())
          return ref.send('note', sent)
        })
      for (let hour = 0; hour < 16; hour += 1) {
        if (hour % 4 === 0) await disturbances.next()
        const jobs = await Promise.all(sendToAll(() => noteAt(hour, 0)))
        if (disturbances.isWorking) await Promise.allSettled(jobs.map((job) => job.result()))
        await harness().advance(HOUR)
      }
      await disturbances.end()
      await Promise.all(sendToAll(() => ({ text: 'end' })).map(async (job) => (await job).result()))
      for (const { ref, model } of entities) expect(await ref.state()).toEqual(model.texts)
    })

    it('comes before a message that was sent after its due time, also with zero retention and a codec', async () => {
      const codec = encryption({ keys: { one: Buffer.alloc(32, 1) }, current: 'one' })
      const hf = await harness().connect({ keepCompleted: 0, codec })
      const ref = hf.entity(log, 'k')
      const at = harness().now() + HOUR
      await ref.send('note', { text: 'open', set: [{ name: 'close', at, note: { text: 'close' } }] })
      await ref.send('note', { text: 'early' })
      await harness().advance(2 * HOUR)
      const late = await hf.get((await ref.send('note', { text: 'late', clear: 'close' })).id)
      await harness().advance(HOUR)
      const times = new Map<string, number>()
      const recording = createHandlers((text, sentAt) => times.set(text, sentAt))
      await within(hf.runUntilEmpty({ handlers: recording, concurrency: 1 }), 'the timer and the messages')
      expect(await ref.state()).toEqual(['open', 'early', 'close', 'late'])
      expect([times.get('close'), times.get('late')]).toEqual([at, late?.createdAt])
    })

    it('becomes one dead letter that later messages do not fire again, and can be replayed', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(log, 'k')
      await ref.setTimer('t', '1h', 'note', { text: 'timer' })
      await harness().advance(2 * HOUR)
      for (const text of 'ab') await ref.send('note', { text })
      const calls: string[] = []
      await hf.runUntilEmpty({ handlers: failing('timer', calls) })
      expect(calls).toEqual(['timer', 'a', 'b'])
      for (const { id } of await deadLetters(hf)) await hf.replay(id)
      await hf.runUntilEmpty({ handlers })
      expect(await ref.state()).toEqual(['a', 'b', 'timer'])
    })

    it('is cleared by a client or by cancelling its job, unless it was due first', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(log, 'k')
      await ref.setTimer('cancelled', '1h', 'note', { text: 'cancelled' })
      await hf.runUntilEmpty({ handlers })
      for (const { id } of await timerJobs(hf)) await hf.cancel(id)
      for (const text of ['cleared', 'due']) await ref.setTimer(text, '1h', 'note', { text })
      await ref.clearTimer('cleared')
      await harness().advance(2 * HOUR)
      await ref.clearTimer('due')
      await hf.runUntilEmpty({ handlers })
      expect(await ref.state()).toEqual(['due'])
    })

    it('survives a purge, and holds back no message after its job was postponed', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(log, 'k')
      await ref.setTimer('t', '1h', 'note', { text: 'timer' })
      await hf.purge('default', { state: 'queued' })
      await hf.runUntilEmpty({ handlers })
      for (const { id } of await timerJobs(hf)) await hf.update(id, { delay: '3h' })
      await harness().advance(2 * HOUR)
      await ref.send('note', { text: 'message' })
      await hf.runUntilEmpty({ handlers })
      await harness().advance(2 * HOUR)
      await hf.runUntilEmpty({ handlers })
      expect(await ref.state()).toEqual(['message', 'timer'])
    })

    it('stays behind a dead head with holdSequence, and behind the earlier messages after its replay', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(defineEntity('log', { initial: () => [], holdSequence: true }), 'k')
      await ref.setTimer('t', '1h', 'note', { text: 'timer' })
      for (const text of 'ab') await ref.send('note', { text })
      await hf.runUntilEmpty({ handlers: failing('a') })
      await harness().advance(2 * HOUR)
      for (const { id } of await deadLetters(hf)) await hf.replay(id)
      await hf.runUntilEmpty({ handlers })
      expect(await ref.state()).toEqual(['a', 'b', 'timer'])
    })

    it('is validated before a client stores it', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(defineEntity('typed', { initial: () => 0, messages: { add: z.number() } }), 'k')
      await expect(ref.setTimer('t', '1h', 'add', 'one')).rejects.toThrow('is not valid')
      await expect(ref.setTimer('t', '1h', 'other', 1)).rejects.toThrow('other')
      await expect(ref.setTimer('$idle', '1h', 'add', 1)).rejects.toThrow('name')
      await expect(ref.setTimer('t', '1h', 'add', 1, { every: 0 })).rejects.toThrow('every')
      expect((await hf.list({})).jobs).toEqual([])
    })

    it('repeats after a failed tick, runs missed ticks once, and ends when it is cleared', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(log, 'k')
      const at = harness().now() + HOUR / 2
      const sendAfter = async (hours: number, note: Note, given = handlers): Promise<void> => {
        await harness().advance(hours * HOUR)
        await ref.send('note', note)
        await hf.runUntilEmpty({ handlers: given })
      }
      await sendAfter(0, { text: 'set', set: [{ name: 't', at, every: HOUR, note: { text: 'tick' } }] })
      await sendAfter(1, { text: 'a' }, failing('tick'))
      await sendAfter(5, { text: 'b' })
      expect(await timerJobs(hf)).toMatchObject([{ runAt: at + 6 * HOUR }])
      for (const { id } of await deadLetters(hf)) await hf.replay(id)
      await sendAfter(0, { text: 'c', clear: 't' })
      await sendAfter(2, { text: 'd' })
      expect([await ref.state(), await timerJobs(hf)]).toEqual([['set', 'a', 'tick', 'b', 'tick', 'c', 'd'], []])
    })

    it('takes two claims when it is overdue, however many other timers are', async () => {
      const acks: string[] = []
      const hf = await harness().connect({
        wrap: (backend) =>
          over(backend, {
            call: (type, request) => {
              if (type === 'job.ackAndClaim') acks.push(...request.acks.filter(hasRun).map(({ id }) => id))
              return backend.call(type, request)
            },
          }),
      })
      for (const count of [100, 1_000]) {
        const ref = hf.entity(log, count)
        const texts = Array.from({ length: count }, (_, index) => String(index))
        const at = harness().now() + HOUR
        await ref.send('note', { text: 'set', set: texts.map((text) => ({ name: text, at, note: { text } })) })
        await hf.runUntilEmpty({ handlers })
        await harness().advance(2 * HOUR)
        const late = await ref.send('note', { text: 'late' })
        acks.length = 0
        await hf.runUntilEmpty({ handlers })
        expect(await ref.state()).toEqual(['set', ...texts, 'late'])
        expect(acks.filter((id) => id !== late.id)).toHaveLength(2 * count)
      }
    })
  })
}
