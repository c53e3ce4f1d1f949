/** The store thread's handle on one process of the store. The process runs one batch at a time. */
import type { ChildProcess } from 'node:child_process'
import { startHelperProcess } from '../../../core/programs/start-helper.ts'
import { type WorkerRole, workerFile } from '../../../worker-file.ts'
import { readFrames, toFrames } from './frames.ts'

/** How much of a crashed process's error output is reported. */
const OUTPUT_CHARACTERS_MAX = 2_000

export interface ProcessEnd {
  readonly problem: string
  /** True if the system refused or signalled the process, so that another one may succeed. */
  readonly isExternal: boolean
}

export class StoreProcess {
  /** Null while the process runs. */
  end: ProcessEnd | null = null
  private child: ChildProcess | null = null
  private settle: (answer: Uint8Array | ProcessEnd) => void = () => {}

  constructor(onEvent: (messages: Uint8Array) => void) {
    const onRefused = (error: unknown): void => {
      if (this.child?.pid === undefined) this.onEnd({ problem: `could not be started (${error})`, isExternal: true })
    }
    try {
      // The signals of a terminal do not reach a detached process.
      const args = [workerFile(), 'sqlite-process' satisfies WorkerRole, String(process.pid)]
      this.child = startHelperProcess(args, { detached: true }, onRefused)
    } catch (error) {
      onRefused(error)
    }
    if (this.child?.pid !== undefined) this.listen(this.child, onEvent)
  }

  private listen(child: ChildProcess, onEvent: (messages: Uint8Array) => void): void {
    let output = ''
    // A write fails only if the process has ended, which `close` reports.
    child.stdin?.on('error', () => {})
    child.stdout?.on(
      'data',
      readFrames((body, isAnswer) => (isAnswer ? this.settle(body) : onEvent(body))),
    )
    child.stderr?.on('data', (text) => {
      output = `${output}${text}`.slice(-OUTPUT_CHARACTERS_MAX)
    })
    child.on('close', (code, signal) => {
      const reason = signal === null ? `exited with code ${code}` : `was killed by ${signal}`
      this.onEnd({ problem: output === '' ? reason : `${reason}: ${output.trim()}`, isExternal: signal !== null })
    })
  }

  private onEnd(end: ProcessEnd): void {
    this.end ??= end
    this.settle(this.end)
  }

  run(batch: readonly Uint8Array[]): Promise<Uint8Array | ProcessEnd> {
    return this.after(() => this.child?.stdin?.write(toFrames(batch, true)))
  }

  /** Resolves when the process has exited and its exit status has been collected. */
  async stop(): Promise<void> {
    await this.after(() => this.child?.stdin?.end())
  }

  private after(send: () => void): Promise<Uint8Array | ProcessEnd> {
    if (this.end !== null) return Promise.resolve(this.end)
    return new Promise((resolve) => {
      this.settle = resolve
      send()
    })
  }
}
