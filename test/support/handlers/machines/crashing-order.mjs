// An order whose promises hang in their first attempt, so that a test can kill their worker.
import { defineMachine, jobContext } from 'holdfast/xstate'
import { assign, createMachine, fromPromise } from 'xstate'

const work = fromPromise(async ({ input, self }) => {
  const { attempt, jobId } = jobContext(self)
  console.log(input, jobId)
  return attempt === 1 ? new Promise(() => {}) : input
})

const packing = createMachine({
  initial: 'packing',
  states: { packing: { invoke: { src: work, input: 'pack', onDone: 'packed' } }, packed: { type: 'final' } },
  output: 'parcel',
})

const record = assign({ outputs: ({ context, event }) => [...context.outputs, event.output] })

export const order = defineMachine(
  'order',
  createMachine({
    context: { outputs: [] },
    initial: 'paying',
    after: { 86400000: '.expired' },
    states: {
      paying: { invoke: { src: work, input: 'charge', onDone: { target: 'holding', actions: record } } },
      holding: { after: { 1000: 'fulfilling' }, exit: assign({ releasedAt: () => Date.now() }) },
      fulfilling: { invoke: { src: packing, onDone: { target: 'shipped', actions: record } } },
      shipped: {},
      expired: {},
    },
  }),
)
