// The application of `side-by-side.suite.ts`. The previous release runs it too, so it uses only that release's API.
import { setTimeout } from 'node:timers/promises'
import { assign, fromPromise, setup } from 'xstate'

/** A wait of more than a second suspends its job. */
const SUSPENDING_MS = 1_100
const BURST = Array.from({ length: 100 }, (_, index) => `job ${index}`)
const MESSAGES = ['first', 'second', 'third', 'last']

/** The parts of each kind of work. Each part runs once, and in this order unless the work is a burst. */
export const PARTS = {
  plain: ['first'],
  transaction: ['first'],
  burst: BURST,
  steps: ['first', 'last'],
  sleep: ['first', 'last'],
  signal: ['first', 'last'],
  invoke: ['first', 'sub-job', 'last'],
  invokeMany: ['first', 'sub-job 1', 'sub-job 2', 'sub-job 3', 'last'],
  sequence: MESSAGES,
  entity: MESSAGES,
  timer: ['first', 'last'],
  machine: ['first', 'promise', 'last'],
}

/**
 * Held work is handed over to the next deployment. Its handler blocks in these parts until the worker is stopping.
 * Work without such a part stays suspended until the next producer resumes it.
 */
export const BLOCKING_PARTS = {
  ...Object.fromEntries(Object.keys(PARTS).map((kind) => [kind, ['first']])),
  // Several jobs block, so that the burst spans more than one claim.
  burst: BURST.filter((_, index) => index >= 50 && index % 10 === 0),
  sleep: [],
  signal: [],
  invoke: ['sub-job'],
  invokeMany: ['sub-job 1'],
}

/**
 * `holdfast` has the exports of a build's `holdfast` and `holdfast/xstate`. Handlers await `run(work, part)` for each
 * side effect. A part that depends on a stored value takes its name from that value, so a wrong value is a wrong part.
 */
export function application(holdfast, run) {
  const { defineEntity, defineJob, defineMachine, durableActor, handle, handleEntity, handleMachine } = holdfast
  const task = defineJob('task')
  const fast = defineJob('fast', { queue: 'bursts' })
  const ordered = defineJob('ordered', { sequence: ({ work }) => work.id })
  const stepper = defineJob('stepper')
  const sleeper = defineJob('sleeper')
  const waiter = defineJob('waiter')
  const caller = defineJob('caller')
  const fanOut = defineJob('fan-out')
  const account = defineEntity('account', { initial: () => ({ count: 0 }) })
  const alarm = defineEntity('alarm', { initial: () => ({ next: 'no state' }) })
  const order = defineMachine(
    'order',
    setup({ actors: { charge: fromPromise(({ input }) => run(input, 'promise')) } }).createMachine({
      context: ({ input }) => ({ work: input, approval: null }),
      on: { APPROVE: { actions: assign({ approval: ({ event }) => event.part }) } },
      initial: 'placed',
      states: {
        placed: { entry: ({ context }) => run(context.work, 'first'), after: { [SUSPENDING_MS]: 'charging' } },
        charging: { invoke: { src: 'charge', input: ({ context }) => context.work, onDone: 'charged' } },
        charged: { always: { guard: ({ context }) => context.approval !== null, target: 'shipped' } },
        shipped: { type: 'final', entry: ({ context }) => run(context.work, context.approval) },
      },
    }),
  )

  const runPart = async ({ work, part }) => {
    await run(work, part)
    return part
  }
  /** `wait` runs between two steps, and returns the name of the second. */
  const workflow = (definition, wait) =>
    handle(definition, async (work, ctx) => {
      await ctx.step('first', () => run(work, 'first'))
      const part = await wait(work, ctx)
      await ctx.step('last', () => run(work, part))
    })
  const subJobs = PARTS.invokeMany.slice(1, -1)

  const handlers = [
    handle(task, runPart),
    handle(ordered, async (input) => {
      // The first job is the slowest, so a job that starts too early overtakes it.
      if (input.part === 'first') await setTimeout(20)
      await runPart(input)
    }),
    workflow(stepper, () => 'last'),
    workflow(sleeper, async ({ isHeld }, ctx) => {
      await ctx.sleep('pause', isHeld ? '1h' : SUSPENDING_MS)
      return 'last'
    }),
    workflow(waiter, (_work, ctx) => ctx.waitFor('go', { timeout: '1h' })),
    workflow(caller, async (work, ctx) => {
      const output = await ctx.invoke('one', task, { work, part: 'sub-job' })
      return output === 'sub-job' ? 'last' : `output ${output}`
    }),
    workflow(fanOut, async (work, ctx) => {
      const inputs = subJobs.map((part) => ({ work, part }))
      const outputs = await ctx.invokeMany('many', task, inputs, { concurrency: 1 })
      return String(outputs) === String(subJobs) ? 'last' : `outputs ${outputs}`
    }),
    handleEntity(account, {
      add: ({ work, part }, ctx) => {
        const count = ctx.state.count++
        return run(work, MESSAGES[count] === part ? part : `${part} after ${count} messages`)
      },
    }),
    handleEntity(alarm, {
      set: async (work, ctx) => {
        await run(work, 'first')
        ctx.state.next = 'last'
        ctx.setTimer('ring', SUSPENDING_MS, 'ring', work)
      },
      ring: (work, ctx) => run(work, ctx.state.next),
    }),
    handleMachine(order),
  ]

  /**
   * `begin` submits a piece of work. `resume` sends its remaining input, and may run in another process.
   * `inTransaction` is null on a store without `enqueueTx`.
   */
  function producers(hf, inTransaction) {
    const inOrder = (send) => ({
      begin: async (work) => {
        for (const part of MESSAGES.slice(0, -1)) await send({ work, part })
      },
      resume: (work) => send({ work, part: 'last' }),
    })
    const actorOf = (work) => durableActor(hf, order, work.id)
    const enqueueTx = (work) => inTransaction((connection) => hf.enqueueTx(connection, task, { work, part: 'first' }))
    return {
      plain: { begin: (work) => hf.enqueue(task, { work, part: 'first' }) },
      ...(inTransaction === null ? {} : { transaction: { begin: enqueueTx } }),
      burst: {
        begin: async (work) =>
          (await hf.enqueueMany(BURST.map((part) => ({ job: fast, input: { work, part } })))).at(-1),
      },
      steps: { begin: (work) => hf.enqueue(stepper, work) },
      sleep: {
        begin: (work) => hf.enqueue(sleeper, work),
        resume: ({ isHeld, jobId }) => isHeld && hf.retryNow(jobId),
      },
      signal: { begin: (work) => hf.enqueue(waiter, work), resume: ({ jobId }) => hf.signal(jobId, 'go', 'last') },
      invoke: { begin: (work) => hf.enqueue(caller, work) },
      invokeMany: { begin: (work) => hf.enqueue(fanOut, work) },
      sequence: inOrder((input) => hf.enqueue(ordered, input)),
      entity: inOrder((message) => hf.entity(account, message.work.id).send('add', message)),
      timer: { begin: (work) => hf.entity(alarm, work.id).send('set', work) },
      machine: {
        begin: (work) => actorOf(work).start(work),
        resume: (work) => actorOf(work).send({ type: 'APPROVE', part: 'last' }),
      },
    }
  }

  return { handlers, burstHandlers: [handle(fast, runPart)], producers }
}
