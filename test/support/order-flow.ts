/** A workflow that stops in a backoff, a sleep or an approval, or fails in a step, for tests of the dashboard's actions. */
import { defineJob, type Holdfast, handle, PermanentError, retry } from 'holdfast'

/** `sleep` is followed by the approval. An object dead-letters the job with that error in that step. */
type Plan = 'backoff' | 'sleep' | 'approval' | 'done' | { readonly step: string; readonly error: string }

export const flowOf = (type: string, queue = 'shop') => defineJob<Plan>(type, { queue, workflow: true })
const FLOWS = [flowOf('order'), flowOf('refund'), flowOf('payroll', 'hr')]

function fail(error: Error): never {
  throw error
}

const handlers = FLOWS.map((flow) =>
  handle(flow, async (plan, ctx) => {
    if (typeof plan === 'object') return ctx.step(plan.step, () => fail(new PermanentError(plan.error)))
    if (plan === 'done') return ctx.step('invoice', () => 'invoice sent')
    if (plan === 'backoff')
      return ctx.step('charge', () => fail(new Error('gateway is down')), { retry: retry.fixed(9, '1h') })
    if (plan === 'sleep') await ctx.sleep('cool down', '1d')
    return (await ctx.waitFor('approved', { timeout: '7d' })) ?? 'timed out'
  }),
)

export const runFlows = (hf: Holdfast): Promise<unknown> => hf.runUntilEmpty({ handlers })

/** Runs one job per plan as far as it can go, and returns their IDs. */
export async function startFlows(hf: Holdfast, plans: readonly Plan[], job = flowOf('order')): Promise<string[]> {
  const ids: string[] = []
  for (const plan of plans) ids.push((await hf.enqueue(job, plan)).id)
  await runFlows(hf)
  return ids
}
