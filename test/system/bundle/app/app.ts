/**
 * The application to bundle. It runs a job inline, in a thread and in a process on the store in STORE, and prints the
 * outputs or the error as one JSON line. JOBS selects the jobs; if it is empty, the application only enqueues.
 */
import { connect, defineJob, type Holdfast, handle, inThread, isHoldfastError, VERSION } from 'holdfast'
import { inPython } from 'holdfast/python'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { createMachine, fromPromise } from 'xstate'

const { STORE = '', HANDLER = '', JOBS = 'inline' } = process.env
const contracts = {
  inline: defineJob<number, number>('app.inline'),
  thread: defineJob<number, string>('app.thread'),
  process: defineJob<number, string>('app.process'),
  python: defineJob<number, number>('app.python'),
}

/** The minifier removes this class name. */
class PlusOne {
  run(input: number): number {
    return input + 1
  }
}

const isKind = (name: string): name is keyof typeof contracts => name in contracts

function handlerOf(kind: keyof typeof contracts) {
  if (kind === 'inline') return handle(contracts.inline, (input) => new PlusOne().run(input))
  if (kind === 'python') return inPython(contracts.python, new URL(HANDLER, import.meta.url), { concurrency: 1 })
  return inThread(contracts[kind], new URL(HANDLER, import.meta.url), { isolation: kind })
}

async function runMachine(hf: Holdfast): Promise<object> {
  const machine = createMachine({
    initial: 'waiting',
    states: {
      waiting: { after: { 1: 'working' } },
      working: { invoke: { src: fromPromise(async () => 1), onDone: 'finished' } },
      finished: {},
    },
  })
  const definition = defineMachine('machine', machine)
  await hf.worker({ handlers: [handleMachine(definition)] })
  const actor = durableActor(hf, definition, 'key')
  await actor.start()
  const { value } = await actor.waitFor((snapshot) => snapshot.matches('finished'), { timeout: '30s' })
  return { value }
}

async function work(): Promise<object> {
  const kinds = JOBS.split(',').filter(isKind)
  const hf = await connect(STORE, { namespace: `bundle-${process.pid}` })
  try {
    if (JOBS === 'machine') return await runMachine(hf)
    if (kinds.length === 0) return { state: (await hf.enqueue(contracts.inline, 41)).state }
    const worker = await hf.worker({ handlers: kinds.map(handlerOf) })
    const outputs: unknown[] = []
    for (const kind of kinds) {
      const job = await hf.enqueue(contracts[kind].type, 41)
      outputs.push(await job.result({ timeout: '20s' }))
    }
    await worker.stop()
    return { outputs, version: VERSION }
  } finally {
    await hf.close()
  }
}

void work()
  .catch((error: unknown) =>
    isHoldfastError(error) ? { code: error.code, ...error.details } : { thrown: String(error) },
  )
  .then((said) => console.log(JSON.stringify(said)))
