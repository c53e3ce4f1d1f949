// A machine that keeps the response or the error of one HTTP call in its context.
import { defineMachine, handleMachine } from 'holdfast/xstate'
import { assign, fromPromise, setup } from 'xstate'
import { call } from './http-call.mjs'

const keep = assign({ result: ({ event }) => event.output ?? event.error })

const machine = setup({ actors: { call: fromPromise(({ input }) => call(input)) } }).createMachine({
  context: ({ input }) => input,
  initial: 'calling',
  states: {
    calling: {
      invoke: {
        src: 'call',
        input: ({ context }) => context,
        onDone: { target: 'paid', actions: keep },
        onError: [
          { guard: ({ event }) => event.error.response?.status === 402, target: 'declined', actions: keep },
          { guard: ({ event }) => event.error.request !== undefined, target: 'unanswered', actions: keep },
        ],
      },
    },
    paid: { type: 'final' },
    declined: { type: 'final' },
    unanswered: { type: 'final' },
  },
})

export const payment = defineMachine('payment', machine)
export default handleMachine(payment)
