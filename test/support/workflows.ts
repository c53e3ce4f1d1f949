/** Runs workflows on the store of a suite, by moving its clock to the time at which a job is due. */
import type { Handler, Holdfast, WorkerOptions } from 'holdfast'
import type { Harness } from './suites/harness.ts'

export const HOUR = 3_600_000

export const fail = (message = 'unavailable'): never => {
  throw new Error(message)
}

export class WorkflowDriver {
  constructor(
    readonly harness: Harness,
    readonly hf: Holdfast,
    public handler: Handler<never>,
    readonly options: Pick<WorkerOptions, 'retry' | 'queues' | 'concurrency' | 'killGrace'> & {
      readonly others?: readonly Handler<never>[]
    } = {},
  ) {}

  /** Runs the jobs that are due after `ms`. Each call is a new worker. */
  async run(ms = 0): Promise<void> {
    await this.harness.advance(ms)
    const { others = [], ...options } = this.options
    await this.hf.runUntilEmpty({ handlers: [this.handler, ...others], ...options })
  }

  /** Runs a job until it has finished. Returns how long it was left alone between its runs, in whole minutes. */
  async finish(id: string): Promise<number[]> {
    const pauses: number[] = []
    await this.run()
    for (let job = await this.hf.get(id); job?.finishedAt === null; job = await this.hf.get(id)) {
      if (pauses.length > 20) throw new Error(`the job is still ${job.state} after ${pauses.length} runs`)
      const ms = Math.max(0, job.runAt - this.harness.now())
      pauses.push(Math.round(ms / 60_000))
      await this.run(ms + 1_000)
    }
    return pauses
  }
}
