/** `ref.messages()` beside the messages of other keys. */
import { defineEntity, handleEntity } from 'holdfast'
import { expect, it } from 'vitest'
import type { SuiteContext } from '../../../support/suites/harness.ts'

export function messageListSuite({ harness }: SuiteContext): void {
  it('lists the messages of one key in every state, without reading those of other keys', async () => {
    const hf = await harness().connect()
    const cart = defineEntity('cart', { initial: () => 0 })
    const ref = hf.entity(cart, 'mine')
    const send = async (): Promise<string> => {
      await hf.entity(cart, 'other').send('add', null)
      return (await ref.send('add', null)).id
    }
    const [completed, cancelled, removed] = [await send(), await send(), await send()]
    await hf.cancel(cancelled)
    await hf.runUntilEmpty({ handlers: [handleEntity(cart, { add: () => null })] })
    await hf.remove(removed)
    const ids = [completed, cancelled, await send(), await send()]
    expect((await ref.messages()).looked).toBe(ids.length)
    for (const order of ['oldest', 'newest'] as const) {
      const first = await ref.messages({ order, limit: 3 })
      const { jobs, cursor } = await ref.messages({ order, cursor: first.cursor })
      expect([...first.jobs, ...jobs].map(({ id }) => id)).toEqual(order === 'oldest' ? ids : ids.toReversed())
      expect(cursor).toBeNull()
    }
    for (const [index, state] of (['completed', 'cancelled', 'queued', 'waiting'] as const).entries())
      expect((await ref.messages({ state })).jobs).toMatchObject([{ id: ids[index] }])
  })
}
