/** Gives the CLI and the integrations access to the private parts of a client. */
import { HoldfastError } from '../core/errors.ts'
import type { Engine } from '../worker/engine.ts'
import type { DefinitionContext } from './jobs/enqueue.ts'
import type { JobOperations } from './jobs/job-operations.ts'

export interface ClientInternals {
  readonly engine: Engine
  readonly definition: DefinitionContext
  readonly jobs: Pick<JobOperations, 'enqueueMany'>
  /** Closing these ends the viewers of live output, progress and entity states with CLOSED. */
  readonly outputs: { close(): void }
  readonly feeds: { close(): void }
  readonly stateWatches: { close(): void }
}

const internalsByClient = new WeakMap<object, ClientInternals>()

export function registerInternals(client: object, internals: ClientInternals): void {
  internalsByClient.set(client, internals)
}

export function clientInternals(client: object): ClientInternals {
  const internals = internalsByClient.get(client)
  if (internals === undefined) throw new HoldfastError('INTERNAL', 'the client was not created by connect()')
  return internals
}
