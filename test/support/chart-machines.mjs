/** Machines for the tests of the dashboard's statechart. The default export runs `order` in a thread. */
import { defineMachine, handleMachine } from 'holdfast/xstate'
import { createMachine, fromPromise, not, setup } from 'xstate'

const untilAborted = fromPromise(({ signal }) => new Promise((resolve) => signal.addEventListener('abort', resolve)))

const orderMachine = setup({
  actors: { charge: fromPromise(async () => 'paid'), renderInvoice: untilAborted, refund: untilAborted },
  guards: { hasCard: ({ event }) => event.card !== undefined },
}).createMachine({
  id: 'order',
  context: { customer: 'private-name' },
  initial: 'unpaid',
  states: {
    unpaid: {
      on: { PAY: { guard: 'hasCard', target: 'paying' }, CANCEL: 'cancelled' },
      after: { 1800000: 'cancelled' },
    },
    paying: { invoke: { src: 'charge', onDone: 'fulfilling', onError: 'unpaid' } },
    fulfilling: {
      type: 'parallel',
      states: {
        packing: {
          initial: 'picking',
          states: {
            picking: { on: { PICKED: 'boxing' } },
            boxing: { on: { PACKED: 'packed' } },
            packed: { type: 'final' },
          },
        },
        invoicing: {
          initial: 'rendering',
          states: { rendering: { invoke: { src: 'renderInvoice', onDone: 'sent' } }, sent: { type: 'final' } },
        },
      },
      on: { REFUND: 'refunding' },
      after: { 43200000: 'refunding' },
      onDone: 'shipped',
    },
    shipped: { type: 'final' },
    refunding: { invoke: { src: 'refund', onDone: 'refunded' } },
    refunded: { type: 'final' },
    cancelled: { type: 'final' },
  },
})

export const MARKUP = '<img src=x onerror=alert(1)>'
const LONG = 'a very long name '.repeat(12)
const review = createMachine({
  id: 'review',
  initial: 'open',
  states: { open: { after: { 90000: 'late' } }, late: {} },
})

const tangleMachine = setup({ actors: { review }, guards: { isLocked: () => false } }).createMachine({
  id: 'tangle',
  initial: 'editing',
  on: { RESET: '.editing.draft', ABORT: '.gone', 'log.*': { actions: () => {} } },
  states: {
    editing: {
      initial: 'draft',
      invoke: { id: 'private-reviewer', src: 'review' },
      on: { PAUSE: MARKUP, RESTART: '.draft' },
      states: {
        draft: { on: { SAVE: 'draft', ABORT: undefined, NEXT: { guard: not('isLocked'), target: 'checks' } } },
        checks: {
          initial: 'constructor',
          states: {
            constructor: { on: { OK: 'second', ESCAPE: '#tangle.gone' } },
            second: { on: { BACK: '#tangle.editing.draft', UP: '#tangle.editing', SPLIT: { target: ['#l', '#r'] } } },
          },
        },
        last: { type: 'history', history: 'deep' },
      },
    },
    [MARKUP]: { on: { RESUME: 'editing.last', [LONG]: LONG, '*': 'gone' } },
    [LONG]: { always: { guard: 'isLocked', target: 'both' }, on: { '\u202e注文': MARKUP } },
    both: {
      type: 'parallel',
      states: {
        left: { initial: 'a', states: { a: { on: { GO: 'b' } }, b: { id: 'l' } } },
        right: { initial: 'a', states: { a: {}, b: { id: 'r', on: { GO: 'a' } } } },
      },
    },
    gone: { type: 'final' },
  },
})

export const order = defineMachine('order', orderMachine, { queue: 'shop' })
export const tangle = defineMachine('tangle', tangleMachine, { queue: 'shop' })
export default handleMachine(order)
