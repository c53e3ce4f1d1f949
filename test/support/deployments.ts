/** Runs one job under successive versions of its handler. `handlers/script.mjs` describes how a version is written. */
import { type Holdfast, handle, inThread, type Worker } from 'holdfast'
import { type Logger, pino } from 'pino'
import { eventually } from './event.ts'
import { attemptsAndValues, emits } from './live-output.ts'

const MODULE = new URL('./handlers/script.mjs', import.meta.url)

export interface Deployment {
  /** The signal to send after each version but the last. The default is `w`. */
  readonly signals?: readonly string[]
  /** A handler in a thread or process always runs the first version. */
  readonly isolation?: 'inline' | 'thread' | 'process'
}

/** `output` lists the job's entries as `attempt:value`. `progress` omits a value that equals the previous one. */
export async function deploy(
  connect: (options: { readonly logger: Logger }) => Promise<Holdfast>,
  versions: readonly string[],
  { signals = [], isolation = 'inline' }: Deployment = {},
) {
  const [progress, warnings]: [unknown[], string[]] = [[], []]
  let stopFirstWorker = (): void => undefined
  const write = (text: string): void => {
    const { msg, code } = JSON.parse(text)
    if (msg === 'stop') stopFirstWorker()
    else if (code !== undefined) warnings.push(code)
  }
  const hf = await connect({ logger: pino({ level: 'warn' }, { write }) })
  const { default: run } = await import(MODULE.href)
  let id = ''
  for (const [index, script] of versions.entries()) {
    const handler =
      isolation === 'inline' ? handle(emits, (_, ctx) => run(script, ctx)) : inThread(emits, MODULE, { isolation })
    // The pause keeps the job from starting before the listeners are in place.
    await hf.pause('default')
    const worker: Worker = await hf.worker({ handlers: [handler], concurrency: 1, poll: 20 })
    worker.on('progress', (event) => void (event.progress === progress.at(-1) || progress.push(event.progress)))
    if (index === 0) {
      stopFirstWorker = () => void worker.stop()
      id = (await hf.enqueue(emits, script)).id
    } else await hf.signal(id, signals[index - 1] ?? 'w', null)
    const before = (await hf.get(id))?.leaseEpoch
    await hf.resume('default')
    await eventually(async () => {
      const job = await hf.get(id)
      return job?.leaseEpoch !== before && job?.state !== 'running'
    }, `the end of the run of '${script}'`)
    await worker.stop()
  }
  const { state, progress: stored } = (await hf.get(id)) ?? {}
  if (state !== 'completed') throw new Error(`the job is ${state} after the last version`)
  return { output: (await attemptsAndValues(hf, id)).join(' '), progress, stored, warnings }
}
