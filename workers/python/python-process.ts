/** Starts `host.py` for one Python file, and routes its messages to the runs that wait for them. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Readable, Writable } from 'node:stream'
import { setImmediate, setTimeout } from 'node:timers/promises'
import { FrameWriter, MARK, readFrames } from './frames.ts'
import { TEXTS } from './texts.js'

/** Forked helpers can keep the pipes open, so the last messages of a Python that has exited get only this long. */
const LAST_MESSAGES_MS = 100
/** The number under which Python reports that the model has loaded. */
const LOAD = 0
/** `-c` puts the working directory on the path, where its files could shadow the standard library. */
const BOOTSTRAP = `import os, sys
sys.path[:] = filter(None, sys.path)
if sys.version_info < (3, 10): os._exit(78)
exec(compile(os.environ.pop("HOLDFAST_PYTHON_HOST"), "<holdfast>", "exec"))`
const TOO_OLD_EXIT_CODE = 78

export interface PythonError {
  readonly name: string
  readonly message: string
  /** The traceback. */
  readonly stack: string
  readonly permanent: boolean
}

/** The last message of a run. */
export interface PythonReply {
  readonly results: readonly (readonly [index: number, output: unknown, error?: PythonError])[]
  /** The last exception, if some inputs have no result. */
  readonly error?: PythonError | null
  /** True if the device has failed its probe. Python then serves no further run. */
  readonly isBroken?: boolean
  readonly predictMs?: number | null
}

export type PythonMessage = { readonly run: number } & (
  | PythonReply
  /** `turn`: all earlier runs have finished. `predict`: a call of `predict()` begins. */
  | { readonly stage: 'turn' | 'predict' }
  | { readonly log: readonly [level: number, text: string]; readonly index: number | null }
  | { readonly progress: unknown }
  | { readonly fatal: PythonError }
)

export class PythonProcess {
  readonly #child: ChildProcess
  readonly #requests: Writable
  readonly #listeners = new Map<number, (message: PythonMessage) => void>()
  /** Resolves with the reason, once Python has exited and its messages have been read. */
  readonly #exited: Promise<Error>
  #fatal: PythonError | null = null
  #lastRun = LOAD
  #isStopping = false

  private constructor(child: ChildProcess) {
    const [requests, ...outputs] = child.stdio.slice(3) as [Writable, ...Readable[]]
    this.#child = child
    // A broken pipe is followed by the exit, which has the reason.
    this.#requests = requests.on('error', () => undefined)
    for (const pipe of outputs) readFrames(pipe, (message) => this.#receive(message as PythonMessage))
    const closed = new Promise((resolve) => child.once('close', resolve))
    this.#exited = once(child, 'exit')
      .then(() => Promise.race([closed, setTimeout(LAST_MESSAGES_MS).then(() => setImmediate())]))
      .then(() => this.#exitReason)
  }

  /** Resolves when the model has loaded. */
  static async start(interpreter: string, path: string, mode: string): Promise<PythonProcess> {
    const child = spawn(interpreter, ['-u', '-c', BOOTSTRAP, path, mode, MARK], {
      env: { ...process.env, HOLDFAST_PYTHON_HOST: TEXTS['host.py'] },
      stdio: ['ignore', 'inherit', 'inherit', 'pipe', 'pipe', 'pipe'],
    })
    await once(child, 'spawn').catch(({ code }: NodeJS.ErrnoException) => {
      throw new Error(`cannot run '${interpreter}' (${code}). Install Python, or set the python option to its path`)
    })
    const python = new PythonProcess(child)
    const loaded = new Promise<null>((resolve) => python.#listeners.set(LOAD, () => resolve(null)))
    const failure = await Promise.race([loaded, python.#exited])
    if (child.exitCode === TOO_OLD_EXIT_CODE)
      throw new Error(`'${interpreter}' is older than Python 3.10. Set the python option to a newer interpreter`)
    if (failure !== null) throw failure
    // An uncaught exception ends this process together with Python's helpers, and the worker starts another.
    void python.#exited.then((reason) =>
      process.nextTick(() => {
        if (!python.#isStopping) throw reason
      }),
    )
    return python
  }

  /** Waits for Python even after an abort, so that the worker's `killGrace` ends a call that does not stop. */
  async run(
    frame: FrameWriter,
    inputs: readonly unknown[],
    signal: AbortSignal,
    onMessage: (message: PythonMessage) => void,
  ): Promise<PythonReply> {
    this.#lastRun += 1
    const run = this.#lastRun
    const abort = (): void => new FrameWriter().write(this.#requests, { run })
    frame.write(this.#requests, { run, inputs })
    signal.addEventListener('abort', abort)
    const reply = await new Promise<PythonReply>((resolve) =>
      this.#listeners.set(run, (message) => ('results' in message ? resolve(message) : onMessage(message))),
    )
    this.#listeners.delete(run)
    signal.removeEventListener('abort', abort)
    return reply
  }

  async stop(): Promise<void> {
    this.#isStopping = true
    this.#requests.end()
    await this.#exited
  }

  #receive(message: PythonMessage): void {
    if ('fatal' in message) this.#fatal = message.fatal
    else this.#listeners.get(message.run)?.(message)
  }

  get #exitReason(): Error {
    const { exitCode, signalCode } = this.#child
    if (this.#fatal === null) return new Error(`Python exited with ${signalCode ?? `code ${exitCode}`}`)
    const { name, message, stack } = this.#fatal
    return new Error(name === 'SystemExit' ? `Python exited: ${message}` : `${name}: ${message}\n${stack}`)
  }
}
