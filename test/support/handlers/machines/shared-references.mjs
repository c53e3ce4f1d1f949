// Passes values with many shared references through machines and entities, and prints the outcome of each case.
import { connect, defineEntity, handleEntity, retry } from 'holdfast'
import { defineMachine, testMachine } from 'holdfast/xstate'
import { assign, createMachine, emit, fromPromise, raise, spawnChild } from 'xstate'

class Pair {
  constructor(inner) {
    this.left = inner
    this.right = inner
  }
}
const nest = (wrap, length = 30) => Array.from({ length }).reduce(wrap, {})
const shared = nest((inner) => ({ left: inner, right: inner }))
const pairs = nest((inner) => new Pair(inner), 25)
const rows = Array.from({ length: 20_000 }, (_, id) => ({ id }))
const work = fromPromise(async () => {})

const start = (config, options) =>
  testMachine(defineMachine('m', createMachine(config, { actors: { work } }), { classes: [Pair] }), options)
const keep = { actions: assign({ result: ({ event }) => event.output ?? event.error }) }
const invoking = () => start({ invoke: { src: 'work', onDone: keep, onError: keep } })

const hf = await connect('memory:')
async function handleWith(run) {
  const entity = defineEntity('e', { initial: () => 0, classes: [Pair], retry: retry.none() })
  const job = await hf.entity(entity, 'k').send('run', null)
  await hf.runUntilEmpty({ handlers: [handleEntity(entity, { run: (_, ctx) => run(ctx) })] })
  await job.result().catch((error) => Promise.reject(error.details.failure ?? error))
}

const CASES = {
  context: () => start({ context: { shared } }),
  instances: () => start({ context: { pairs } }),
  input: () => start({}, { input: shared }),
  event: async () => (await start({})).send({ type: 'GO', shared }),
  timer: () => start({ entry: raise({ type: 'GO', shared }, { delay: 1 }) }),
  emitted: () => start({ entry: Array(900).fill(emit({ type: 'rows', rows })) }),
  children: () =>
    start({ entry: Array.from({ length: 900 }, (_, id) => spawnChild('work', { id: `${id}`, input: rows })) }),
  result: async () => (await invoking()).resolve('work', shared),
  error: async () =>
    (await invoking()).reject('work', Object.assign(new Error('failed', { cause: shared }), { shared })),
  state: () => handleWith((ctx) => void Object.assign(ctx, { state: pairs })),
  step: () => handleWith((ctx) => Object.assign(ctx, { state: shared }).step('read', () => 1)),
  reply: () => handleWith(() => shared),
  migrate: () => hf.entity(defineEntity('e', { initial: () => 0, version: 2, migrate: () => shared }), 'k').state(),
}

const outcomes = {}
for (const [name, run] of Object.entries(CASES))
  outcomes[name] = await run().then(
    () => 'stored',
    (error) => error.code ?? error.message,
  )
await hf.close()
process.stdout.write(JSON.stringify(outcomes))
