/** Connects the actions and promises of a machine to the job that runs them: `jobContext` and `fromJob`. */
import { type AnyActorLogic, type AnyActorRef, fromPromise } from 'xstate'
import { HoldfastError } from '../../core/errors.ts'
import type { AppContext } from '../../definitions/app-context.ts'
import { requireDefinition } from '../../definitions/handler.ts'
import type { InvokeOptions, JobContext } from '../../definitions/job-context.ts'
import type { JobContract } from '../../definitions/job-definition.ts'
import { droppedValue } from './dropped-parts.ts'
import type { PromiseLogic } from './portable-types.ts'
import type { ValueMarkers } from './values.ts'

interface Host {
  readonly context: JobContext<unknown>
  readonly values: ValueMarkers
}

/** Keyed by XState's actor system, which all actors of an instance share. */
const hosts = new WeakMap<object, Host>()

/** Keyed by the function of a `fromJob` logic, whose text is the same for every job. */
const jobTypes = new WeakMap<object, string>()

export const jobTypeOf = ({ config }: AnyActorLogic): string | undefined => jobTypes.get(config as object)

export function setHost({ system }: AnyActorRef, host: Host): void {
  hosts.set(system, host)
}

function hostOf(self: { readonly system: object }, caller: string): Host {
  const host = hosts.get(self?.system)
  if (host !== undefined) return host
  const problem = `${caller} works only in a machine that a Holdfast worker runs. Elsewhere, replace it with machine.provide()`
  throw new HoldfastError('INVALID_STATE', problem)
}

/**
 * Returns the context of the job that runs an action or a promise, given its `self` argument. A promise has a job of
 * its own, so its `jobId` is an idempotency key that is the same in every run.
 */
export function jobContext<Context = AppContext>(self: { readonly system: object }): JobContext<Context> {
  return hostOf(self, 'jobContext(self)').context as JobContext<Context>
}

/**
 * Creates an actor that runs a job, with that job's queue, retries, limits and thread. The output goes to `onDone`. A
 * dead letter or a cancellation goes to `onError`. Leaving the state cancels the job, unless it is `detached`.
 */
export function fromJob<Input, Output>(
  job: JobContract<Input, never, Output, never> | JobContract<Input, unknown, Output, unknown>,
  options: Omit<InvokeOptions, 'settle'> = {},
): PromiseLogic<Output, Input> {
  requireDefinition(job, 'fromJob')
  const logic = fromPromise<Output, Input>(async ({ input, self }) => {
    const { context, values } = hostOf(self, `fromJob('${job.type}')`)
    const result = await context.invoke('job', job, input, { ...options, settle: true })
    if (result.status === 'fulfilled') return result.value
    const { code, name, message } = result.reason
    // The job has completed. An error that its handler threw would have a name.
    if (code === 'RESULT_NOT_KEPT' && name === undefined) return droppedValue('output', message) as Output
    throw values.toError(result.reason, [name])
  })
  jobTypes.set(logic.config as object, job.type)
  return logic
}
