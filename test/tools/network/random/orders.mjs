// The sagas of a run: jobs with `workflow: true` and the default attempts, failing steps, a signal and failure hooks.
// Their steps write a ledger of effects, as an external service would.
import { appendFileSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { now } from '../../stress/journal.mjs'

/** The tries that each step needs, in the order of the steps. `refund` is the step of the hook. */
export const TRIES = { charge: 2, deliver: 2, refund: 2 }
const WORK_MS = 200

/** The state in which an order must end. The last try of `deliver` fails for the orders that are dead-lettered. */
export const fateOf = (number) => ['completed', 'dlq', 'cancelled'][number % 3]

export function defineOrders({ defineJob }) {
  // In a Cluster of three, the hook is on another primary than its order.
  const refund = defineJob('refund', { queue: 'refunds', workflow: true })
  return { refund, order: defineJob('order', { queue: 'order', workflow: true, onDead: refund, onCancelled: refund }) }
}

/** Approves or cancels an order. It can be repeated, and does nothing if a failover has lost the order. */
export async function decide(hf, { id, number }) {
  try {
    await (fateOf(number) === 'cancelled' ? hf.cancel(id) : hf.signal(id, 'approved', number, { key: 'approval' }))
  } catch (error) {
    if (error.code !== 'JOB_NOT_FOUND') throw error
  }
}

const ledgerIn = (folder) => `${folder}/effects.jsonl`

export function readEffects(folder) {
  const lines = readFileSync(ledgerIn(folder), { encoding: 'utf8', flag: 'a+' }).split('\n')
  return lines.filter(Boolean).map((line) => JSON.parse(line))
}

export function orderHandlers(holdfast, folder) {
  const { order, refund } = defineOrders(holdfast)

  /** Runs a step whose first try fails. The ledger gets each try, and a record without a key when the step has returned. */
  async function runStep(ctx, orderId, step, { from, succeeds = true }) {
    const { jobId, leaseEpoch: epoch } = ctx
    const note = (fields) => {
      const record = { orderId, jobId, step, epoch, pid: process.pid, from, to: now(), ...fields }
      appendFileSync(ledgerIn(folder), `${JSON.stringify(record)}\n`)
    }
    async function work({ key, attempt }) {
      note({ key, attempt })
      await sleep(WORK_MS)
      if (attempt < TRIES[step] || !succeeds) throw new Error(`try ${attempt} of '${step}' fails`)
    }
    await ctx.step(step, work, { retry: holdfast.retry.fixed(TRIES[step], '1500ms') })
    note({})
  }

  return [
    holdfast.handle(order, async (number, ctx) => {
      const from = now()
      await runStep(ctx, ctx.jobId, 'charge', { from })
      const approval = await ctx.waitFor('approved', { timeout: '1h' })
      await runStep(ctx, ctx.jobId, 'deliver', { from, succeeds: fateOf(number) === 'completed' })
      // The signal has a key, so a resent one must not arrive.
      return [approval, (await ctx.waitFor('again', { signal: 'approved', timeout: 100 })) ?? null]
    }),
    holdfast.handle(refund, ({ id }, ctx) => runStep(ctx, id, 'refund', { from: now() })),
  ]
}
