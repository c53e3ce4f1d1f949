/** Runs the `run` hooks that a handler module exports, in its thread or process. */
import { MiddlewareChain } from '../src/actors/attempt/middleware-chain.ts'
import type { RunRequest } from '../src/actors/pool/run-message.ts'
import type { JobContext } from '../src/definitions/job-context.ts'
import type { Middleware, RunningJob } from '../src/definitions/middleware.ts'
import type { TaskScope } from './main-channel.ts'
import { toHandlerFailure } from './run-values.ts'

type ModuleHandler = (input: unknown, context: JobContext<unknown>) => unknown

/** Wraps the handler for one attempt. The first argument of a batch handler is its array of jobs. */
export const wrapHandler =
  (handler: ModuleHandler, middleware: readonly Middleware[], request: RunRequest, scope: TaskScope): ModuleHandler =>
  (input, context) => {
    const { job, isBatch } = request
    const chain = new MiddlewareChain({
      ...{ middleware, job, signal: () => scope.signal, abortReason: () => scope.reason },
      batch: isBatch ? (input as RunningJob['batch']) : null,
      input: () => (isBatch ? undefined : input),
    })
    scope.suspendMiddleware = () => chain.suspend()
    return chain.run(async () => {
      try {
        return await handler(input, context)
      } catch (error) {
        // Tells the main thread at once, which could otherwise suspend the job while a hook handles the error.
        if (scope.reason === null) await Promise.allSettled([scope.drainSteps?.(toHandlerFailure(error))])
        throw error
      }
    })
  }
