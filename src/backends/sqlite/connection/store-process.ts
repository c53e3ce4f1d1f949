/** The store thread's handle on one process of the store. The process runs one batch at a time. */
import type { ChildProcess } from 'node:child_process'
import type { Duplex } from 'node:stream'
import type { TimerHandle, Timers } from '../../../core/clock.ts'
import { startHelperProcess } from '../../../core/programs/start-helper.ts'
import { type WorkerRole, workerFile } from '../../../worker-file.ts'
import { CHANNEL_DESCRIPTOR, readFrames, toFrames } from './frames.ts'

/** How much of a crashed process's error output is reported. */
const OUTPUT_CHARACTERS_MAX = 2_000
/** Limits only the time until the process has loaded. Opening the file has no limit, because a migration may be long. */
const START_SECONDS_MAX = 30

export interface ProcessEnd {
  readonly problem: string
  /** True if the system refused or signalled the process, so that another one may succeed. */
  readonly isExternal: boolean
}

export class StoreProcess {
  /** Null while the process runs. */
  end: ProcessEnd | null = null
  private child: ChildProcess | null = null
  private output = ''
  private channel: Duplex | null = null
  private startTimer: TimerHandle = null
  private settle: (answer: Uint8Array | ProcessEnd) => void = () => {}

  constructor(
    private readonly timers: Timers,
    onEvent: (messages: Uint8Array) => void,
  ) {
    const onRefused = (error: unknown): void => {
      if (this.child?.pid === undefined) this.onEnd({ problem: `could not be started (${error})`, isExternal: true })
    }
    try {
      // The signals of a terminal do not reach a detached process.
      const args = [workerFile(), 'sqlite-process' satisfies WorkerRole, String(process.pid)]
      this.child = startHelperProcess(args, { detached: true, stdio: ['ignore', 'ignore', 'pipe', 'pipe'] }, onRefused)
    } catch (error) {
      onRefused(error)
    }
    if (this.child?.pid !== undefined) this.listen(this.child, onEvent)
  }

  private listen(child: ChildProcess, onEvent: (messages: Uint8Array) => void): void {
    const onFrame = (body: Uint8Array, isAnswer: boolean): void => {
      this.endStartWait()
      if (isAnswer) this.settle(body)
      else onEvent(body)
    }
    this.channel = child.stdio[CHANNEL_DESCRIPTOR] as Duplex
    // The channel fails only if the process has ended, which `close` reports.
    this.channel.on('error', () => {}).on('data', readFrames(onFrame))
    this.waitForStart(START_SECONDS_MAX)
    child.stderr?.on('data', (text) => {
      this.output = `${this.output}${text}`.slice(-OUTPUT_CHARACTERS_MAX)
    })
    child.on('close', (code, signal) => {
      const reason = signal === null ? `exited with code ${code}` : `was killed by ${signal}`
      this.onEnd({ problem: this.withOutput(reason), isExternal: signal !== null })
    })
  }

  /** Counts single seconds, so that a pause of the whole machine or container uses only one of them. */
  private waitForStart(secondsLeft: number): void {
    if (secondsLeft > 0) this.startTimer = this.timers.set(() => this.waitForStart(secondsLeft - 1), 1_000)
    else {
      this.child?.kill('SIGKILL')
      const reason = `did not answer within ${START_SECONDS_MAX} s of its start, and was killed. Check whether the machine is overloaded, or a debugger or a preloaded library stops new processes`
      this.onEnd({ problem: this.withOutput(reason), isExternal: false })
    }
  }

  private endStartWait(): void {
    if (this.startTimer !== null) this.timers.clear(this.startTimer)
    this.startTimer = null
  }

  private withOutput(reason: string): string {
    return this.output === '' ? reason : `${reason}: ${this.output.trim()}`
  }

  private onEnd(end: ProcessEnd): void {
    this.endStartWait()
    this.end ??= end
    this.settle(this.end)
  }

  run(batch: readonly Uint8Array[]): Promise<Uint8Array | ProcessEnd> {
    return this.after(() => this.channel?.write(toFrames(batch, true)))
  }

  /** Resolves when the process has exited and its exit status has been collected. */
  async stop(): Promise<void> {
    await this.after(() => this.channel?.end())
  }

  private after(send: () => void): Promise<Uint8Array | ProcessEnd> {
    if (this.end !== null) return Promise.resolve(this.end)
    return new Promise((resolve) => {
      this.settle = resolve
      send()
    })
  }
}
