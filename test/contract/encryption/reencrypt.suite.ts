/** Tests `hf.reencrypt()`: once it reports no remaining values, the old key is not needed. */
import { type Holdfast, handle, retry } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Request } from '#dist/src/backends/protocol/index.js'
import { notes, notesHandler } from '../../support/entities.ts'
import { rejection } from '../../support/event.ts'
import { echo, keyed, storeEveryKind, task } from '../../support/suites/codec/workload.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const NOTHING = { reencrypted: 0, remaining: 0, unreadable: [] }
const numbers = (length: number): number[] => Array.from({ length }, (_, index) => index)
const eventsOf = async (hf: Holdfast) => (await hf.stream('events').read({ limit: 1_000 })).map(({ value }) => value)
const publish = (hf: Holdfast, values: readonly unknown[]) =>
  Promise.all(values.map((value) => hf.stream('events').publish('happened', value)))

const suspending = handle(task, async (input, ctx) => {
  ctx.log.warn('a warning')
  if (input === 'long log') for (const line of numbers(40)) ctx.log.warn(`line ${line}`)
  if (ctx.attempt === 1) throw new Error('a first attempt')
  await ctx.progress('progress')
  await ctx.emit('output')
  await ctx.step('step', () => 'result')
  await ctx.waitFor('go', { timeout: '1d' })
})

async function readEverything(hf: Holdfast) {
  const ids = (await hf.list({ limit: 100 })).jobs.map(({ id }) => id).sort()
  const read = (id: string) => Promise.all([hf.get(id), hf.attempts(id), hf.steps(id), hf.logs(id), hf.liveOutput(id)])
  return [await Promise.all(ids.map(read)), await hf.schedules(), await hf.stream('events').read()]
}

export function reencryptSuite({ capabilities, harness }: SuiteContext): void {
  /** Returns a client with both keys, whose swaps wait for `interfere` from the swap with this number on. */
  function interruptedAt(number: number, interfere: () => Promise<unknown>): Promise<Holdfast> {
    let swaps = 0
    let interference: Promise<unknown> | undefined
    const wrap = (backend: Backend): Backend => {
      const call = async (type: 'value.swap', request: Request<'value.swap'>) => {
        if (type === 'value.swap' && ++swaps === number) interference = interfere()
        await interference
        return backend.call(type, request)
      }
      return new Proxy(backend, {
        get(target, name) {
          const member = name === 'call' ? call : Reflect.get(target, name)
          return typeof member === 'function' ? member.bind(target) : member
        },
      })
    }
    return harness().connect({ ...keyed(1, 2), wrap })
  }

  describe('reencrypt', () => {
    it('moves every kind of value to the new key, and changes nothing else', async () => {
      const old = await harness().connect({ ...keyed(1), topics: { orders: { partitions: 2 } } })
      await storeEveryKind(old, capabilities.transactionalEnqueue ? harness().store : null)
      for (const input of ['short log', 'long log']) await old.enqueue(task, input, { retry: retry.immediate(2) })
      await old.runUntilEmpty({ handlers: [suspending] })
      await old.enqueue(task, 'ordered', { topic: 'orders', key: 'key' })
      const before = await readEverything(old)
      const other = await harness().connect({ ...keyed(1, 2), namespace: `${old.namespace}-other` })
      expect(await other.reencrypt('k1')).toEqual(NOTHING)

      const hf = await harness().connect(keyed(1, 2))
      const { remaining } = await hf.reencrypt('k1', { dryRun: true })
      expect(remaining).toBeGreaterThan(100)
      expect(await hf.reencrypt('k1')).toEqual({ ...NOTHING, reencrypted: remaining })
      expect(await readEverything(await harness().connect(keyed(2)))).toEqual(before)
    })

    it('keeps a dormant entity, its idle time and its timer, and a pending signal', async () => {
      const old = await harness().connect(keyed(1))
      await old.entity(notes, 'k').send('fail', { text: 'secret', attempts: 0 })
      await old.runUntilEmpty({ handlers: [notesHandler] })
      const { id } = await old.enqueue(task, null, { delay: '1h' })
      await old.signal(id, 'go', 'signal')
      const raw = await harness().raw()
      const { kinds } = await raw.call('entity.kinds', { countMax: 1 })
      const records = () =>
        Promise.all(kinds.map((kind) => raw.call('entity.list', { ...kind, prefix: '', after: null, limit: 9 })))
      const before = await records()
      await harness().advance(7_200_000)
      expect((await (await harness().connect(keyed(1, 2))).reencrypt('k1')).remaining).toBe(0)
      expect(await records()).toEqual(before)
      const hf = await harness().connect(keyed(2))
      await hf.runUntilEmpty({
        handlers: [notesHandler, handle(task, (_, ctx) => ctx.waitFor('go', { timeout: '1d' }))],
      })
      expect([await hf.entity(notes, 'k').state(), await hf.result(id)]).toEqual([['secret', 'timer secret'], 'signal'])
    })

    it('keeps a concurrent write, and follows a job that finishes and a copy that is made meanwhile', async () => {
      const old = await harness().connect(keyed(1))
      const edited = await old.enqueue(task, 'stale', { delay: '1h' })
      const finishing = await old.enqueue(echo, 'moved')
      const cancelled = await old.enqueue(task, 'copied')
      await old.cancel(cancelled.id)
      const ids = [edited.id, finishing.id]
      const [live, keyless] = [await harness().connect(keyed(1, 2)), await harness().connect()]
      const rotating = await interruptedAt(1, async () => {
        await live.update(edited.id, { input: 'edited' })
        await live.runUntilEmpty({ handlers: [handle(echo, () => null)] })
        ids.push((await keyless.replay(cancelled.id, { queue: 'a' })).id)
      })
      expect((await rotating.reencrypt('k1')).remaining).toBe(0)
      const hf = await harness().connect(keyed(2))
      expect(await Promise.all(ids.map(async (id) => (await hf.get(id))?.input))).toEqual(['edited', 'moved', 'copied'])
    })

    it('can be interrupted and repeated while a stream is published to and pruned', async () => {
      await publish(await harness().connect(keyed(1)), numbers(150))
      const live = await harness().connect(keyed(1, 2))
      const interrupted = await interruptedAt(5, () => Promise.reject(new Error('interrupted')))
      await expect(interrupted.reencrypt('k1')).rejects.toThrow()
      const rotating = await interruptedAt(20, async () => {
        await publish(live, numbers(450).slice(150))
        await live.stream('events').prune({ through: 10, force: true })
      })
      expect((await rotating.reencrypt('k1')).remaining).toBe(0)
      await publish(live, [450])
      await harness().advance(3_600_000)
      expect(await eventsOf(await harness().connect(keyed(2)))).toEqual(numbers(451).slice(10))
    })

    it.each<[string, (live: Holdfast) => Promise<unknown>, unknown[]]>([
      ['a second run', (live) => live.reencrypt('k1'), [0, 1, 2]],
      ['a long pause', () => harness().advance(600_000), [0, 1, 2]],
      ['its replacement', (live) => live.deleteStream('events').then(() => publish(live, [7, 8, 9])), [7, 8, 9]],
    ])('leaves a stream complete after %s', async (_, interfere, expected) => {
      await publish(await harness().connect(keyed(1)), numbers(3))
      const live = await harness().connect(keyed(1, 2))
      expect((await (await interruptedAt(3, () => interfere(live))).reencrypt('k1')).remaining).toBe(0)
      expect(await eventsOf(await harness().connect(keyed(2)))).toEqual(expected)
    })

    it('counts the values that a wrong key does not decrypt, and leaves them unchanged', async () => {
      const old = await harness().connect(keyed(1))
      const { id } = await old.enqueue(task, 'input')
      const codec = encryption({ current: 'k2', keys: { k1: Buffer.alloc(32, 9), k2: Buffer.alloc(32, 2) } })
      const unreadable = [expect.stringContaining(id.slice(id.indexOf('/') + 1))]
      expect(await (await harness().connect({ codec })).reencrypt('k1')).toEqual({
        reencrypted: 0,
        remaining: 1,
        unreadable,
      })
      expect((await old.get(id))?.input).toBe('input')
    })

    it.each([
      ['a mistyped id', keyed(1, 2), 'K1', "the key 'K1' is missing"],
      ['the current key', keyed(1, 2), 'k2', 'is the current key'],
      ['a key in place of its id', keyed(1, 2), 'a'.repeat(64), 'expected the id of a key'],
      ['a client without encryption', {}, 'k1', 'expected encryption()'],
    ])('rejects %s', async (_, options, keyId, text) => {
      const error = await rejection((await harness().connect(options)).reencrypt(keyId))
      expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', message: expect.stringContaining(text) })
    })
  })
}
