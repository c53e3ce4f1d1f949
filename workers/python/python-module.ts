/** The handler module that stands for a Python file. `inPython()` passes its settings in the environment. */
import { existsSync } from 'node:fs'
import { systemTimers, type TimerHandle } from '../../src/core/clock.ts'
import { toFailure } from '../../src/core/failure.ts'
import type { BatchContext, BatchJob } from '../../src/definitions/batch-handler.ts'
import type { JobLogger } from '../../src/definitions/job-context.ts'
import type { LineReport, ReportLine } from '../handler-protocol.ts'
import { FrameWriter } from './frames.ts'
import { type PythonError, type PythonMessage, PythonProcess } from './python-process.ts'

/** Behind a slower call, a job is better left in the store, where another device or worker can take it. */
const QUICK_PREDICT_MS = 1_000
/** By tens of Python's level numbers. */
const LOG_LEVELS: readonly (keyof JobLogger)[] = ['trace', 'debug', 'info', 'warn', 'error']

type Job = Pick<BatchJob, 'input' | 'log' | 'complete' | 'fail'>
type Context = Pick<BatchContext<ReportLine>, 'context' | 'signal' | 'log' | 'progress'>

const toError = (error: PythonError): Error => Object.assign(new Error(), error)

async function reportProgress(ctx: Context, progress: unknown): Promise<void> {
  try {
    await ctx.progress(progress)
  } catch (error) {
    if (!ctx.signal.aborted) ctx.log.error(`the progress of predict() was not stored: ${toFailure(error).message}`)
  }
}

/** Throws if some jobs remain unmarked. */
async function runJobs(python: PythonProcess, all: readonly Job[], ctx: Context): Promise<void> {
  const report = (event: LineReport): void => ctx.context(event)
  const frame = new FrameWriter()
  const jobs: Job[] = []
  const inputs: unknown[] = []
  for (const job of all) {
    try {
      inputs.push(frame.encode(job.input, 'input'))
      jobs.push(job)
    } catch (error) {
      job.fail(error)
    }
  }
  let slowTimer: TimerHandle = null
  const onMessage = (message: PythonMessage): void => {
    if ('log' in message) {
      const [level, text] = message.log
      const { log } = jobs[message.index ?? -1] ?? ctx
      log[LOG_LEVELS[Math.floor(level / 10)] ?? 'error'](text)
    } else if ('progress' in message) void reportProgress(ctx, message.progress)
    else if ('stage' in message) {
      // The search for a bad input must not use up the timeout of the others, so each further call restarts it.
      if (message.stage === 'turn' || slowTimer !== null) report('turn')
      if (message.stage === 'predict') slowTimer ??= systemTimers.set(() => report('slow'), QUICK_PREDICT_MS)
    }
  }
  ctx.signal.throwIfAborted()
  const { results, error, isBroken, predictMs } = await python.run(frame, inputs, ctx.signal, onMessage)
  systemTimers.clear(slowTimer)
  if (isBroken === true) report('broken')
  else if (typeof predictMs === 'number') report(predictMs < QUICK_PREDICT_MS ? 'quick' : 'slow')
  for (const [index, output, failure] of results) {
    if (failure === undefined) jobs[index]?.complete(output)
    else if (!ctx.signal.aborted) jobs[index]?.fail(toError(failure))
  }
  ctx.signal.throwIfAborted()
  if (error) throw toError(error)
}

const runJob = (python: PythonProcess, input: unknown, ctx: Context): Promise<unknown> => {
  let outcome: () => unknown
  const job: Job = {
    input,
    log: ctx.log,
    complete: (output) => {
      outcome = () => output
    },
    fail: (error) => {
      outcome = () => Promise.reject(error)
    },
  }
  return runJobs(python, [job], ctx).then(() => outcome())
}

export function pythonModule(path: string): object {
  const { HOLDFAST_PYTHON: interpreter, HOLDFAST_PYTHON_MODE: mode } = process.env
  let python: PythonProcess
  return {
    async setup(): Promise<void> {
      if (interpreter === undefined || mode === undefined)
        throw new Error(`use inPython() of 'holdfast/python' for a Python file`)
      if (!existsSync(path)) throw new Error('the file does not exist')
      python = await PythonProcess.start(interpreter, path, mode)
    },
    teardown: () => python.stop(),
    default: (input: unknown, ctx: Context) =>
      mode === 'batch' ? runJobs(python, input as readonly Job[], ctx) : runJob(python, input, ctx),
  }
}
