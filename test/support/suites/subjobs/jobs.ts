/** The jobs and checks that the suites for sub-jobs share. */
import { defineJob, type Holdfast, handle, type JobContext, type JobState, retry, type WorkerOptions } from 'holdfast'
import { eventually } from '../../event.ts'

export const caller = defineJob<unknown>('caller', { retry: retry.immediate(5) })
export const double = defineJob<number, number>('double', { retry: retry.none() })
export const echo = defineJob<unknown>('echo')
/** No worker of these suites claims from this queue. */
export const UNSERVED = { queue: 'unserved' } as const
/** `double` fails for this input. */
export const UNLUCKY = 13

export const range = (length: number): number[] => Array.from({ length }, (_, index) => index)

export const subJobHandlers = (onDouble: (input: number, ctx: JobContext) => unknown = () => undefined) => [
  handle(double, async (input, ctx) => {
    await onDouble(input, ctx)
    if (input === UNLUCKY) throw new Error('unlucky')
    return 2 * input
  }),
  handle(echo, (input) => input),
]

export const calling = (
  run: (ctx: JobContext, input: unknown) => unknown,
  onDouble?: Parameters<typeof subJobHandlers>[0],
): WorkerOptions => ({ handlers: [handle(caller, (input, ctx) => run(ctx, input)), ...subJobHandlers(onDouble)] })

export const subJobIds = async (hf: Holdfast, id: string): Promise<string[]> =>
  (await hf.subJobs(id)).flatMap(({ ids }) => ids)

export const states = (hf: Holdfast, ids: readonly string[]): Promise<(JobState | undefined)[]> =>
  Promise.all(ids.map(async (id) => (await hf.get(id))?.state))

/** Runs maintenance meanwhile, because a store may report the triggers of a removed job only then. */
export const untilAll = (hf: Holdfast, ids: readonly string[], state: JobState): Promise<unknown> =>
  eventually(async () => {
    await hf.maintain()
    return (await states(hf, ids)).every((each) => each === state)
  }, `all jobs are ${state}`)
