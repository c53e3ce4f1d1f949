// Mocks of a payment provider and an invoice service.
import { setTimeout } from 'node:timers/promises'
import { defineJob, handle, retry } from 'holdfast'

const LATENCY_MS = Number(process.env.LATENCY_MS ?? 1500)

export async function chargeCard({ card }, idempotencyKey) {
  await setTimeout(LATENCY_MS)
  if (card === 'declined') throw new Error('The card was declined.')
  return `pay_${idempotencyKey.slice(-6)}`
}

export const renderInvoice = defineJob('invoice.render', { retry: retry.fixed(10, LATENCY_MS) })
export const refundPayment = defineJob('payment.refund', { retry: retry.fixed(10, LATENCY_MS) })

export const serviceHandlers = [
  handle(renderInvoice, async ({ number }, { attempt, signal }) => {
    await setTimeout(LATENCY_MS, undefined, { signal })
    // The job retries, and the machine sees only the final result.
    if (attempt === 1) throw new Error('The invoice service is unavailable.')
    return `INV-${number}`
  }),
  handle(refundPayment, (_, { signal }) => setTimeout(LATENCY_MS, undefined, { signal })),
]
