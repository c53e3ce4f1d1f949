/** Creates jobs with steps in various states, for inspection tests. */
import { defineJob, type Holdfast, handle, retry } from 'holdfast'

type Plan = 'approval' | 'sleep' | 'declined' | number

const order = defineJob<Plan>('shop.order', { retry: retry.none() })

const decline = (): never => {
  throw new Error('card 4242 was declined')
}

const handler = handle(order, async (plan, ctx) => {
  await ctx.step('look up', () => ({ card: 'card 4242' }))
  const length = typeof plan === 'number' ? plan : 2
  await Promise.all(Array.from({ length }, (_, item) => ctx.step(`reserve:${item}`, () => item)))
  if (plan === 'declined') await ctx.step('charge (card)', decline, { retry: retry.immediate(3) })
  if (plan === 'sleep') await ctx.sleep('cool down', '1d')
  return plan === 'approval' ? ctx.waitFor('answer', { signal: 'approved', timeout: '3d' }) : null
})

export const runOrders = (hf: Holdfast): Promise<unknown> => hf.runUntilEmpty({ handlers: [handler] })

/** Runs a job as far as it can go and returns its id. A numeric plan is the number of items to reserve. */
export async function stepped(hf: Holdfast, plan: Plan): Promise<string> {
  const { id } = await hf.enqueue(order, plan)
  await runOrders(hf)
  return id
}
