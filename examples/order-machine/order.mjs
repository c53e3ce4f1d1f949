// The order, as an ordinary XState machine. `defineMachine` on the last line makes it durable.
import { defineMachine, fromJob, jobContext } from 'holdfast/xstate'
import { assign, fromPromise, setup } from 'xstate'
import { chargeCard, refundPayment, renderInvoice } from './services.mjs'

const machine = setup({
  actors: {
    // A promise runs again after a crash. Its job id stays the same, so the provider can deduplicate the call.
    charge: fromPromise(({ input, self }) => chargeCard(input, jobContext(self).jobId)),
    invoice: fromJob(renderInvoice),
    refund: fromJob(refundPayment),
  },
  delays: { timeout: ({ context }) => Math.max(0, context.payBy - Date.now()) },
}).createMachine({
  id: 'order',
  context: ({ input }) => ({ ...input, paymentId: null, invoice: null, problem: null }),
  initial: 'unpaid',
  states: {
    unpaid: { on: { PAY: 'paying' }, after: { timeout: 'expired' } },
    paying: {
      invoke: {
        src: 'charge',
        input: ({ context, event }) => ({ total: context.total, card: event.card }),
        onDone: { target: 'preparing', actions: assign({ paymentId: ({ event }) => event.output, problem: null }) },
        onError: { target: 'unpaid', actions: assign({ problem: ({ event }) => event.error.message }) },
      },
    },
    preparing: {
      type: 'parallel',
      states: {
        parcel: {
          initial: 'packing',
          states: { packing: { on: { PACK: 'packed' } }, packed: { type: 'final' } },
        },
        invoice: {
          initial: 'invoicing',
          states: {
            invoicing: {
              invoke: {
                src: 'invoice',
                input: ({ context }) => ({ number: context.number }),
                onDone: { target: 'invoiced', actions: assign({ invoice: ({ event }) => event.output }) },
              },
            },
            invoiced: { type: 'final' },
          },
        },
      },
      on: { REFUND: 'refunding' },
      onDone: 'shipped',
    },
    shipped: { on: { REFUND: 'refunding' } },
    refunding: {
      invoke: { src: 'refund', input: ({ context }) => ({ paymentId: context.paymentId }), onDone: 'refunded' },
    },
    refunded: { type: 'final' },
    expired: { type: 'final' },
  },
})

export const order = defineMachine('order', machine)
