/** Machines of the kinds that XState's documentation shows. They know nothing of Holdfast. */
import {
  type AnyActorRef,
  type AnyEventObject,
  type AnyStateMachine,
  and,
  assign,
  cancel,
  createMachine,
  emit,
  enqueueActions,
  forwardTo,
  fromPromise,
  fromTransition,
  not,
  raise,
  sendParent,
  sendTo,
  setup,
  spawnChild,
  stateIn,
  stopChild,
} from 'xstate'

export interface Example {
  readonly machine: AnyStateMachine
  readonly input?: unknown
  /** Events, their types, and numbers of minutes to wait. */
  readonly steps: readonly (AnyEventObject | string | number)[]
  /** A part of the last snapshot. */
  readonly expected: object
}

export const MINUTE = 60_000

const trafficLight: Example = {
  machine: createMachine({
    initial: 'green',
    states: {
      green: { after: { [MINUTE]: 'yellow' } },
      yellow: { after: { 0: 'red' } },
      red: {
        tags: 'stop',
        initial: 'walk',
        states: { walk: { after: { [2 * MINUTE]: 'clear' } }, clear: { type: 'final' } },
        onDone: 'green',
      },
    },
  }),
  steps: [1, 1, 1, 1],
  expected: { value: { red: 'walk' }, tags: ['stop'] },
}

const fetchWithBackoff: Example = {
  machine: setup({ delays: { backoff: ({ context }) => context.failures * MINUTE } }).createMachine({
    context: ({ input }) => ({ user: input, failures: 0 }),
    initial: 'loading',
    states: {
      loading: {
        invoke: {
          src: fromPromise(async ({ input }) => {
            if (input.failures < 2) throw new TypeError('offline')
            return { name: input.user, since: new Date(0) }
          }),
          input: ({ context }) => context,
          onDone: { target: 'loaded', actions: assign({ user: ({ event }) => event.output }) },
          onError: { guard: ({ event }) => event.error instanceof TypeError, target: 'waiting' },
        },
      },
      waiting: { entry: assign({ failures: ({ context }) => context.failures + 1 }), after: { backoff: 'loading' } },
      loaded: { type: 'final' },
    },
    output: ({ context }) => context.user,
  }),
  input: 'ada',
  steps: [1, 1, 1],
  expected: { status: 'done', output: { name: 'ada', since: new Date(0) } },
}

const player: Example = {
  machine: createMachine({
    id: 'player.v1',
    initial: 'on',
    states: {
      on: {
        type: 'parallel',
        states: {
          track: { initial: 'paused', states: { paused: { on: { PLAY: 'playing' } }, playing: {} } },
          sound: {
            initial: 'loud',
            states: {
              loud: { on: { MUTE: { guard: stateIn({ on: { track: 'playing' } }), target: 'muted' } } },
              muted: {},
            },
          },
          last: { type: 'history', history: 'deep' },
        },
        on: { POWER: 'off' },
      },
      off: { on: { POWER: 'on.last' } },
    },
  }),
  steps: ['MUTE', 'PLAY', 'MUTE', 'POWER', 'POWER'],
  expected: { value: { on: { track: 'playing', sound: 'muted' } } },
}

const form: Example = {
  machine: setup({
    guards: { isLongerThan: ({ context }, length: number) => context.text.length > length },
  }).createMachine({
    context: { text: '' },
    initial: 'editing',
    states: {
      editing: { on: { 'field.*': { actions: assign({ text: ({ event }) => event.text }) }, SUBMIT: 'checking' } },
      checking: {
        always: [
          {
            guard: and([{ type: 'isLongerThan', params: 2 }, not({ type: 'isLongerThan', params: 9 })]),
            target: 'thanks',
          },
          { target: 'editing' },
        ],
      },
      thanks: { entry: emit({ type: 'submitted' }) },
    },
  }),
  steps: [{ type: 'field.type', text: 'a' }, 'SUBMIT', { type: 'field.paste', text: 'great' }, 'SUBMIT'],
  expected: { value: 'thanks', context: { text: 'great' } },
}

const search: Example = {
  machine: createMachine({
    context: { searches: 0 },
    on: {
      TYPE: {
        actions: [
          cancel('debounce'),
          raise({ type: 'SEARCH' }, { id: 'debounce', delay: ({ event }) => event.wait * MINUTE }),
        ],
      },
      SEARCH: { actions: assign({ searches: ({ context }) => context.searches + 1 }) },
    },
  }),
  steps: [{ type: 'TYPE', wait: 2 }, 1, { type: 'TYPE', wait: 3 }, 2, 1],
  expected: { context: { searches: 1 } },
}

const todo = createMachine({
  context: ({ input }) => ({ title: input }),
  initial: 'open',
  states: {
    open: { on: { CHECK: 'checked' } },
    checked: { entry: sendParent(({ self }) => ({ type: 'CHECKED', todo: self })) },
  },
})
const todoList: Example = {
  machine: setup({ actors: { todo } }).createMachine({
    context: { todos: [] as AnyActorRef[], archive: [] as AnyActorRef[], report: [] },
    on: {
      ADD: {
        actions: assign({
          todos: ({ context, event, spawn }) => [...context.todos, spawn(todo, { input: event.title })],
        }),
      },
      CHECK: { actions: forwardTo(({ context, event }) => context.todos[event.index]) },
      CHECKED: {
        actions: [
          stopChild(({ event }) => event.todo),
          assign(({ context, event }) => ({
            todos: context.todos.filter((each) => each !== event.todo),
            archive: [...context.archive, event.todo],
          })),
        ],
      },
      REPORT: {
        actions: assign({ report: ({ context }) => context.archive.map((each) => each.getSnapshot().context.title) }),
      },
    },
  }),
  steps: [{ type: 'ADD', title: 'shop' }, { type: 'ADD', title: 'cook' }, { type: 'CHECK', index: 1 }, 'REPORT'],
  expected: { context: { todos: [{ value: 'open' }], report: ['cook'] } },
}

const tokenServer = createMachine({
  context: ({ input }) => input,
  on: { CODE: { actions: sendTo(({ context }) => context.client, { type: 'TOKEN' }, { delay: MINUTE }) } },
})
const login: Example = {
  machine: createMachine({
    initial: 'authorizing',
    states: {
      authorizing: {
        invoke: { id: 'server', src: tokenServer, input: ({ self }) => ({ client: self }) },
        on: { CODE: { actions: forwardTo('server') }, TOKEN: 'authorized' },
      },
      authorized: {},
    },
  }),
  steps: ['CODE', 1],
  expected: { value: 'authorized' },
}

const reporter = createMachine({
  initial: 'working',
  states: {
    working: { after: { [MINUTE]: 'reported' } },
    reported: { type: 'final', entry: sendTo(({ system }) => system.get('inbox'), { type: 'REPORT' }) },
  },
})
const receptionist: Example = {
  machine: createMachine({
    invoke: { src: fromTransition((count: number) => count + 1, 0), systemId: 'inbox' },
    // An integer id is restored first, before the finished actor that had the same systemId.
    on: { HIRE: { actions: spawnChild(reporter, { id: ({ event }) => event.id, systemId: 'reporter' }) } },
  }),
  steps: [{ type: 'HIRE', id: 'ada' }, 1, { type: 'HIRE', id: '7' }, 1],
  expected: { children: [{ status: 'done' }, { context: 2 }, { status: 'done' }] },
}

const progress: Example = {
  machine: createMachine({
    context: { seen: [] as number[] },
    invoke: {
      id: 'total',
      src: fromTransition((total: number, event: AnyEventObject) => total + event.bytes, 0),
      onSnapshot: { actions: assign({ seen: ({ context, event }) => [...context.seen, event.snapshot.context] }) },
    },
    on: { CHUNK: { actions: forwardTo('total') } },
  }),
  steps: [{ type: 'CHUNK', bytes: 2 }, 'OTHER', { type: 'CHUNK', bytes: 3 }],
  expected: { context: { seen: [0, 2, 5] } },
}

const resize = fromPromise(async ({ input }) => input.parent.send({ type: 'RESIZED', width: input.width }))
const fanOut: Example = {
  machine: setup({ actors: { resize } }).createMachine({
    context: { widths: new Set<number>() },
    initial: 'working',
    states: { working: { on: { FINISH: 'finished' } }, finished: {} },
    on: {
      UPLOAD: {
        actions: enqueueActions(({ enqueue, event, self }) => {
          for (const width of event.widths) enqueue.spawnChild('resize', { input: { width, parent: self } })
        }),
      },
      RESIZED: {
        actions: enqueueActions(({ enqueue, check, context, event }) => {
          enqueue.assign({ widths: new Set([...context.widths, event.width]) })
          if (check(() => context.widths.size === 2)) enqueue.raise({ type: 'FINISH' })
        }),
      },
    },
  }),
  steps: [{ type: 'UPLOAD', widths: [1, 2, 3] }],
  expected: { value: 'finished', context: { widths: new Set([1, 2, 3]) } },
}

const wrapped = { ...reporter, transition: (...args) => reporter.transition(...args) } as typeof reporter
const higherOrder: Example = {
  machine: createMachine({
    initial: 'waiting',
    states: { waiting: { invoke: { src: wrapped, onDone: 'done' } }, done: {} },
  }),
  steps: [1],
  expected: { value: 'done' },
}

export const EXAMPLES: Readonly<Record<string, Example>> = {
  'a traffic light with nested timers': trafficLight,
  'an inline promise with a dynamic backoff': fetchWithBackoff,
  'a player with parallel regions and deep history': player,
  'a form with wildcards and combined guards': form,
  'a debounced search': search,
  'a list that spawns a machine value for each item': todoList,
  'a child that receives its parent as input': login,
  'actors that find each other by systemId': receptionist,
  'a reducer that is observed with onSnapshot': progress,
  'promises that enqueueActions spawns without ids': fanOut,
  'higher-order logic around a machine': higherOrder,
}
