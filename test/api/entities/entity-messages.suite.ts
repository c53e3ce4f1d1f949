/** Tests the path of a message through the public API: its state, reply, timers and sends. */

import { defineEntity, handleEntity, PermanentError } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { describe, expect, it } from 'vitest'
import { HOUR } from '../../support/deduplication.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

interface Messages {
  add: string
  remind: { name: string; text: string; hours: number }
  forward: { to: string; fails?: boolean }
}

const list = defineEntity<string[], Messages>('list', { initial: () => [] })
const handlers = [
  handleEntity(list, {
    add: (item, ctx) => ctx.state.push(item),
    remind: ({ name, text, hours }, ctx) => ctx.setTimer(name, hours * HOUR, 'add', text),
    forward: ({ to, fails }, ctx) => {
      for (const item of ctx.state.splice(0)) ctx.send(list, to, 'add', item)
      if (fails) throw new PermanentError('declined')
    },
  }),
]

export function entityMessagesSuite({ harness }: SuiteContext): void {
  describe('an entity', () => {
    it('handles concurrent sends in call order, replies, and is deleted in order', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(list, 17)
      const watch = ref.watch()
      expect(await watch.next()).toEqual({ done: false, value: undefined })
      await harness().worker(hf, { handlers })
      const jobs = await Promise.all([...'abcde'].map((item) => ref.send('add', item)))
      expect(await Promise.all(jobs.map((job) => job.result()))).toEqual([1, 2, 3, 4, 5])
      expect(await ref.state()).toEqual([...'abcde'])
      for (const state of ['a', 'ab', 'abc', 'abcd', 'abcde']) expect((await watch.next()).value).toEqual([...state])
      expect(await hf.entities(list)).toEqual({ keys: ['17'], cursor: null })
      expect((await ref.messages({ limit: 1 })).jobs).toMatchObject([
        { id: jobs[4]?.id, entity: { key: '17', message: 'add' } },
      ])
      await (await ref.delete()).result()
      expect([await ref.state(), (await hf.entities(list)).keys]).toEqual([undefined, []])
    })

    it('delivers its sends before a message that a client sends after it has seen the state', async () => {
      const codec = encryption({ current: 'a', keys: { a: Buffer.alloc(32) } })
      const [hf, other] = [await harness().connect({ codec }), await harness().connect({ codec })]
      const far = defineEntity('far', { queue: 'far', initial: () => 0 })
      const near = defineEntity('near', { initial: () => 0 })
      await harness().worker(other, {
        handlers: [handleEntity(near, { go: (_, ctx) => ctx.send(far, ctx.key, 'first', null) })],
      })
      const seen: string[] = []
      for (let key = 0; key < 10; key++) {
        await hf.entity(near, key).send('go', null)
        while ((await hf.entity(near, key).state()) === undefined) await new Promise(setImmediate)
        const { id } = await hf.entity(far, key).send('second', null)
        seen.push(`${(await hf.get(id))?.state}`)
      }
      expect(seen).toEqual(seen.map(() => 'waiting'))
    })

    // Guarantees: Y4.
    it('applies the state and the sends together, and only if the handler succeeds', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const ref = hf.entity(list, 'from')
      for (const item of 'abc') await ref.send('add', item)
      await ref.send('forward', { to: 'nobody', fails: true })
      await ref.send('forward', { to: 'to' })
      await hf.runUntilEmpty({ handlers })
      const states = await Promise.all(['from', 'nobody', 'to'].map((key) => hf.entity(list, key).state()))
      expect(states).toEqual([[], undefined, [...'abc']])
    })

    // Guarantees: Y6.
    it('fires overdue timers in the order of their times, and never a replaced one', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(list, 'k')
      await ref.send('remind', { name: 'a', text: 'replaced', hours: 1 })
      await ref.send('remind', { name: 'a', text: 'second', hours: 3 })
      await ref.send('remind', { name: 'b', text: 'first', hours: 2 })
      await ref.send('add', 'now')
      await hf.runUntilEmpty({ handlers })
      expect([await ref.state(), (await hf.list({ state: 'scheduled' })).jobs.length]).toEqual([['now'], 2])
      await harness().advance(4 * HOUR)
      await harness().worker(hf, { handlers })
      for await (const state of ref.watch()) if (state?.length === 3) break
      expect(await ref.state()).toEqual(['now', 'first', 'second'])
    })
  })
}
