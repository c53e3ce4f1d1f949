/**
 * The main process's handle on one handler process. The child leads its own process group, so Ctrl-C in a terminal does
 * not reach it, and killing it also kills the programs that its handlers started. Its messages are not trusted.
 * `process-host.ts` owns these handles.
 *
 * A process is starting, idle, busy with one run, or gone. It counts as gone once it has exited, the rest of its group
 * has been killed, and all of its messages have been read.
 */
import { type ChildProcess, fork } from 'node:child_process'
import type { Readable } from 'node:stream'
import type { LoadReply, ProcessMessage, RunReply } from '../../../workers/handler-protocol.ts'
import { toFailure } from '../../core/failure.ts'
import type { Failure } from '../../core/job.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { RUNTIME } from '../../core/runtime.ts'
import type { Isolation } from '../../definitions/isolation.ts'
import { type WorkerRole, workerFile } from '../../worker-file.ts'
import { isThreadMessage, serveMessage } from './module-calls.ts'
import type { HostOptions } from './module-host.ts'
import { handlerEnvironment, inheritedFlags } from './thread-environment.ts'
import { type PoolRun, runMessage } from './thread-run.ts'

/** Windows has no process groups, and `detached` would open a console window there. */
const HAS_GROUPS = process.platform !== 'win32'
/**
 * Each tick of the event loop reads at least 64 KiB from the channel, or all of it, and the kernel buffers about 200
 * KiB. After this many ticks, everything that was sent earlier has been read.
 */
const READ_TICKS = 16
/** The limit per attempt for stdout and stderr together. Late output of the previous attempt may count against it. */
const OUTPUT_BYTES_MAX = 256 * 1024
const STDERR_TAIL_CHARS = 4_096

export interface ProcessListener {
  onReply(child: HandlerProcess, run: PoolRun, reply: RunReply): void
  /** The IPC channel has closed. The process should now exit. */
  onDisconnect(child: HandlerProcess): void
  /** The process is gone. `run` is the run that it was working on, if any. */
  onExit(child: HandlerProcess, run: PoolRun | null, error: Failure): void
  /** A process that used to work is gone before it started `run`, so the run can safely go to another process. */
  onExitBeforeStart(child: HandlerProcess, run: PoolRun): void
}

type ProcessOptions = Pick<HostOptions, 'isolation' | 'moduleUrls' | 'uses' | 'timers'>

function nodeOptions({ maxHeapMb, maxYoungHeapMb, stackMb }: Isolation): string[] {
  return [
    ...inheritedFlags(),
    ...(maxHeapMb === null ? [] : [`--max-old-space-size=${maxHeapMb}`]),
    // V8's young generation consists of three semi-spaces.
    ...(maxYoungHeapMb === null ? [] : [`--max-semi-space-size=${Math.max(1, Math.floor(maxYoungHeapMb / 3))}`]),
    ...(stackMb === null ? [] : [`--stack-size=${stackMb * 1024}`]),
  ]
}

export class HandlerProcess {
  jobCount = 0
  isEnding = false
  /** Resolves when the process has exited and will send nothing more. */
  readonly exited: Promise<void>
  readonly #child: ChildProcess
  readonly #options: ProcessOptions
  readonly #listener: ProcessListener
  readonly #output: OutputForwarder
  #run: PoolRun | null = null
  /**
   * True once the process has loaded a module or taken a job. From then on it should respond to messages immediately.
   */
  #isResponsive = false
  /** True once the process has confirmed that it received the current run. */
  #hasConfirmedRun = false
  #confirmationTimer: unknown
  #exitFailure: Failure | null = null
  #onLoaded: (problem: LoadReply) => void = () => undefined

  constructor(options: ProcessOptions, listener: ProcessListener) {
    const { isolation, moduleUrls } = options
    this.#options = options
    this.#listener = listener
    const child = fork(workerFile(), ['handler-process' satisfies WorkerRole], {
      execArgv: nodeOptions(isolation),
      env: handlerEnvironment(process.env),
      serialization: 'advanced',
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      detached: HAS_GROUPS,
    })
    this.#child = child
    this.#output = new OutputForwarder(child.stdout, child.stderr)
    child.on('message', (message: unknown) => this.#receive(message))
    child.once('disconnect', () => listener.onDisconnect(this))
    this.exited = new Promise((resolve) => {
      const onClosed = (): void => {
        resolve()
        this.#reportExit()
      }
      child.once('exit', () => {
        this.#killGroup()
        if (!child.connected) {
          onClosed()
          return
        }
        // Messages may still be in transit. The channel closes after them, unless a surviving program has inherited it.
        child.once('disconnect', onClosed)
        this.#afterChannelDrained(() => {
          if (child.connected) child.disconnect()
        })
      })
      child.on('error', (error) => {
        this.#exitFailure ??= toFailure(error)
        if (child.pid === undefined) onClosed()
      })
    })
    this.#post({ type: 'modules', modules: moduleUrls, uses: options.uses })
    child.unref()
    for (const stream of [child.stdout, child.stderr]) unref(stream)
    this.#keepAliveHandle?.unref()
  }

  /** The handle that keeps this process alive during a run. Bun's channel cannot be referenced separately. */
  get #keepAliveHandle(): Pick<ChildProcess, 'ref' | 'unref'> | null | undefined {
    return RUNTIME === 'Bun' ? this.#child : this.#child.channel
  }

  /**
   * Loads the module with this index. If the process dies first, the promise never settles and `exited` resolves.
   */
  load(moduleIndex: number): Promise<LoadReply> {
    return new Promise((resolve) => {
      this.#onLoaded = resolve
      this.#post({ type: 'load', moduleIndex })
    })
  }

  /** Sends a run to the process. Throws if the input cannot be serialized, in which case the process remains free. */
  start(run: PoolRun): void {
    this.#child.send({ type: 'run', message: runMessage(run) } satisfies ProcessMessage, () => undefined)
    this.jobCount += 1
    this.#run = run
    this.#hasConfirmedRun = false
    if (this.#isResponsive) this.#expectConfirmation(run)
    this.#output.begin()
    this.#keepAliveHandle?.ref()
  }

  abort(run: PoolRun): void {
    const reason = run.abortReason
    if (this.#run === run && reason !== null) this.#post({ type: 'abort', task: run.parts.number, reason })
  }

  isRunning(run: PoolRun): boolean {
    return this.#run === run
  }

  /** Does nothing after the process has exited: its group is already killed, and its PID may have been reused. */
  kill(): void {
    this.isEnding = true
    const { pid } = this.#child
    if (pid === undefined || this.#child.exitCode !== null || this.#child.signalCode !== null) return
    try {
      process.kill(HAS_GROUPS ? -pid : pid, 'SIGKILL')
    } catch {
      this.#child.kill('SIGKILL')
    }
  }

  /** Closes the IPC channel, which makes the process exit. */
  end(): void {
    this.isEnding = true
    if (this.#child.connected) this.#child.disconnect()
  }

  /**
   * Kills what remains of the group after its leader has exited. The PID cannot have been reused: the leader held it
   * until Node reaped it in this same tick, and the system never reuses the ID of a group that still has members. So
   * the signal either reaches this group or fails harmlessly.
   */
  #killGroup(): void {
    const { pid } = this.#child
    if (!HAS_GROUPS || pid === undefined) return
    try {
      process.kill(-pid, 'SIGKILL')
    } catch {
      // The group was already empty.
    }
  }

  /**
   * Kills the process if it does not confirm the run in time. The channel is read first, because the confirmation may
   * be waiting there after a stall of this event loop.
   */
  #expectConfirmation(run: PoolRun): void {
    const killIfUnconfirmed = (): void => {
      if (this.#run === run && !this.#hasConfirmedRun) this.kill()
    }
    const onTimeout = (): void => this.#afterChannelDrained(killIfUnconfirmed)
    this.#confirmationTimer = this.#options.timers.set(onTimeout, DEFAULTS.takeDeadlineMs, true)
  }

  #afterChannelDrained(callback: () => void, ticks = READ_TICKS): void {
    if (ticks === 0) callback()
    else this.#options.timers.defer(() => this.#afterChannelDrained(callback, ticks - 1))
  }

  #post(message: ProcessMessage): void {
    // Sending to a disconnected process would fail.
    if (this.#child.connected) this.#child.send(message, () => undefined)
  }

  #receive(message: unknown): void {
    const run = this.#run
    if (isThreadMessage(message)) {
      if (run !== null && run.parts.number === message.task) serveMessage(run, message, (reply) => this.#post(reply))
      return
    }
    if (typeof message !== 'object' || message === null || !('type' in message)) return
    const fields = message as Readonly<Record<string, unknown>>
    const isCurrentRun = run !== null && run.parts.number === fields.task
    if (fields.type === 'loaded') {
      this.#isResponsive = true
      this.#onLoaded(typeof fields.problem === 'string' ? fields.problem : null)
    } else if (fields.type === 'taken' && isCurrentRun) {
      this.#isResponsive = true
      this.#hasConfirmedRun = true
      this.#options.timers.clear(this.#confirmationTimer)
    } else if (fields.type === 'dying') this.#exitFailure ??= asFailure(fields.failure)
    else if (fields.type === 'reply' && isCurrentRun && isReply(fields.reply)) {
      this.#run = null
      this.#keepAliveHandle?.unref()
      this.#listener.onReply(this, run, fields.reply)
    }
  }

  #reportExit(): void {
    this.isEnding = true
    const run = this.#run
    this.#run = null
    this.#options.timers.clear(this.#confirmationTimer)
    if (run !== null && this.#isResponsive && !this.#hasConfirmedRun) this.#listener.onExitBeforeStart(this, run)
    else this.#listener.onExit(this, run, this.exitReason)
  }

  /** Why the process is gone. */
  get exitReason(): Failure {
    const { exitCode, signalCode } = this.#child
    if (this.#output.tail.includes('heap out of memory')) {
      const { maxHeapMb } = this.#options.isolation
      const limit = maxHeapMb === null ? '' : `; maxHeapMb is ${maxHeapMb}`
      return { code: 'OUT_OF_MEMORY', message: `it ran out of memory (${signalCode ?? exitCode})${limit}` }
    }
    if (this.#exitFailure !== null) return this.#exitFailure
    const message = signalCode === null ? `it exited with code ${exitCode}` : `it was killed by ${signalCode}`
    return { code: 'EXITED', message }
  }
}

function unref(stream: Readable | null): void {
  if (stream !== null && 'unref' in stream && typeof stream.unref === 'function') stream.unref()
}

function asFailure(value: unknown): Failure {
  const isFailure = typeof value === 'object' && value !== null && 'code' in value && 'message' in value
  return isFailure ? (value as Failure) : toFailure(value)
}

function isReply(value: unknown): value is RunReply {
  if (!Array.isArray(value)) return false
  const [sentCount, _output, failure]: unknown[] = value
  if (typeof sentCount !== 'number') return false
  if (failure === undefined) return true
  if (typeof failure !== 'object' || failure === null) return false
  const { code, message } = failure as Readonly<Record<string, unknown>>
  return typeof code === 'string' && typeof message === 'string'
}

/**
 * Forwards the stdout and stderr of a handler process to those of this process. The handler process limits its own
 * output, so the limit here covers output that bypasses its Node streams, such as that of programs started by a
 * handler. The tail of stderr is retained, because a process that aborts prints the reason there.
 */
class OutputForwarder {
  tail = ''
  #bytes = 0

  constructor(stdout: Readable | null, stderr: Readable | null) {
    stdout?.on('data', (chunk: Buffer) => this.#forward(chunk, process.stdout))
    stderr?.on('data', (chunk: Buffer) => {
      this.tail = (this.tail + chunk.toString('latin1')).slice(-STDERR_TAIL_CHARS)
      this.#forward(chunk, process.stderr)
    })
  }

  /** Resets the limit for a new attempt. */
  begin(): void {
    this.#bytes = 0
  }

  #forward(chunk: Buffer, destination: NodeJS.WriteStream): void {
    const remainingBytes = OUTPUT_BYTES_MAX - this.#bytes
    if (remainingBytes <= 0) return
    this.#bytes += chunk.length
    destination.write(chunk.length <= remainingBytes ? chunk : chunk.subarray(0, remainingBytes))
    if (chunk.length >= remainingBytes)
      destination.write(`\n[output truncated: this attempt wrote more than ${OUTPUT_BYTES_MAX} bytes]\n`)
  }
}
