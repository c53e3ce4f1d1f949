/** One call of `runUntilEmpty()`: validates its limits, runs its worker, and stops it when the signal is aborted. */
import { closedError } from '../actors/kernel/store-call.ts'
import { HoldfastError, invalidArgument } from '../core/errors.ts'
import { DEFAULTS, parseInteger, show } from '../core/options/config.ts'
import { parseDuration } from '../core/time/duration.ts'
import type { Runtime } from './runtime.ts'
import type { RunLimits, Worker } from './worker.ts'

interface RunHost {
  /** Calls `onCreated` before the worker starts. */
  start(onCreated: (runtime: Runtime) => void): Promise<{ readonly runtime: Runtime; readonly worker: Worker }>
  maintain(runtime: Runtime, idle: Promise<boolean>, signal: AbortSignal | undefined): Promise<boolean>
}

function parseLimits({ signal, maxJobs, waitForDue = 0, stopDeadline = DEFAULTS.stopDeadlineMs }: RunLimits) {
  if (signal !== undefined && !(signal instanceof AbortSignal))
    throw invalidArgument('signal', `expected an AbortSignal; got ${show(signal)}`)
  return {
    signal,
    maxJobs: maxJobs === undefined ? null : parseInteger(maxJobs, 'maxJobs', 1, Number.MAX_SAFE_INTEGER),
    waitForDueMs: parseDuration(waitForDue, 'waitForDue'),
    stopDeadlineMs: parseDuration(stopDeadline, 'stopDeadline'),
  }
}

/** Returns the number of jobs started. */
export async function runBounded(limits: RunLimits | undefined, host: RunHost): Promise<number> {
  const { signal, maxJobs, waitForDueMs, stopDeadlineMs } = parseLimits(limits ?? {})
  let created: Runtime | undefined
  let stopping: Promise<void> | undefined
  const onAbort = (): void => {
    stopping = created?.stop(stopDeadlineMs)
  }
  signal?.addEventListener('abort', onAbort)
  try {
    const { runtime, worker } = await host.start((runtime) => {
      created = runtime
      if (maxJobs !== null) runtime.limitStarts(maxJobs)
      if (signal?.aborted) onAbort()
    })
    const becameIdle = await host.maintain(runtime, runtime.whenIdle(waitForDueMs), signal)
    await worker.stop({ deadline: stopDeadlineMs })
    if (!becameIdle) throw runtime.fatal ?? closedError()
  } catch (error) {
    // A stopped worker reports CLOSED, even during its start. That is no failure if the signal has stopped it.
    if (stopping === undefined || !(error instanceof HoldfastError) || error.code !== 'CLOSED') throw error
    await stopping
  } finally {
    signal?.removeEventListener('abort', onAbort)
  }
  return created?.startedCount ?? 0
}
