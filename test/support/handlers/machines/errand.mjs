// A machine that runs one promise per RUN event. The event's `mode` selects what the promise does.
import { once } from 'node:events'
import { defineMachine, handleMachine, jobContext } from 'holdfast/xstate'
import { assign, emit, fromPromise, setup } from 'xstate'

const MODES = {
  resolve: () => ({ secret: new Date(0) }),
  reject: () => Promise.reject(Object.assign(new Error('declined'), { code: 'DECLINED' })),
  unstorable: () => ({ kept: 1, lost: () => {} }),
  oversized: () => 'x'.repeat(2 ** 24),
  report({ input }) {
    for (const note of [1, 2, 3]) input.parent.send({ type: 'NOTE', note })
    return 'reported'
  },
  async hang({ self, signal }) {
    jobContext(self).progress('started')
    await once(signal, 'abort')
    throw signal.reason
  },
}

const record = (read) => assign({ log: ({ context, event }) => [...context.log, read(event)] })

const machine = setup({
  actors: { work: fromPromise(async (args) => MODES[args.input.mode](args)) },
  actions: { onResult: () => {} },
}).createMachine({
  context: ({ input }) => ({ log: input ?? [] }),
  initial: 'idle',
  on: { NOTE: { actions: [record(({ note }) => note), emit(({ event }) => ({ type: 'noted', note: event.note }))] } },
  states: {
    idle: { on: { RUN: 'working', WAIT: 'waiting', END: 'ended' } },
    waiting: { after: { 3600000: 'ended' }, on: { STOP: 'idle' } },
    working: {
      invoke: {
        src: 'work',
        input: ({ event: { mode }, self }) => (mode === 'report' ? { mode, parent: self } : { mode }),
        onDone: { target: 'idle', actions: ['onResult', record(({ output }) => output)] },
        onError: { target: 'idle', actions: record(({ error }) => error.code) },
      },
      on: { STOP: 'idle' },
    },
    ended: { type: 'final' },
  },
})

export const errand = defineMachine('errand', machine)
export default handleMachine(errand)
