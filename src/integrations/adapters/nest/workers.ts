/** The provider that gives access to the workers and handlers of an application. */
import { invalidArgument } from '../../../core/errors.ts'
import { DEFAULTS } from '../../../core/options/config.ts'
import { type AnyEntity, type EntityDefinition, isEntityDefinition } from '../../../definitions/entity.ts'
import { HandlerTable } from '../../../definitions/handler-table.ts'
import type { Handler, Holdfast, InlineEntityHandler, InlineHandler, RunLimits, Worker } from '../../../index.ts'
import { withDefaultResources } from '../../testing/default-resources.ts'
import type { ModuleWorkerOptions } from './options.ts'

/** The state that the module passes to `HoldfastWorkers`. */
interface WorkerSource {
  /** The client. */
  readonly hf: Holdfast
  /** The workers that have been started. */
  readonly running: readonly Worker[]
  inlineHandlers(): readonly Handler[]
}

/** An injectable provider for listening to the module's workers and resizing them, and for running handlers in tests. */
export class HoldfastWorkers {
  readonly #source: WorkerSource

  constructor(source: WorkerSource) {
    this.#source = source
  }

  /** The workers that the module has started. The array is empty until the application has been initialized. */
  get running(): readonly Worker[] {
    return [...this.#source.running]
  }

  /**
   * Runs jobs with the application's handlers until no job is ready, and returns the number of jobs started. Methods
   * with the `thread` option run on the main thread, so that they use the providers that a test has overridden. A
   * resource that `options.resources` omits gets the largest amount that a handler needs.
   */
  async runUntilEmpty(options: ModuleWorkerOptions & RunLimits = {}): Promise<number> {
    const handlers = this.#source.inlineHandlers()
    const resources = withDefaultResources(handlers, options.resources)
    return this.#source.hf.runUntilEmpty({ ...options, handlers, resources })
  }

  /** Returns the inline handler of an entity, such as for `rehearse()`. Throws INVALID_ARGUMENT if there is none. */
  handler<State, Messages, Replies>(
    entity: EntityDefinition<State, Messages, Replies, unknown>,
  ): InlineEntityHandler<State, Messages, Replies>
  /** Returns the inline handler of a job definition, such as for `rehearse()`. Throws INVALID_ARGUMENT if there is none. */
  handler(job: { readonly type: string; readonly queue?: string | undefined }): InlineHandler
  handler(definition: AnyEntity | { readonly type: string; readonly queue?: string | undefined }): InlineHandler {
    const { type, queue = DEFAULTS.queue } = isEntityDefinition(definition) ? definition.job : definition
    const handler = new HandlerTable(this.#source.inlineHandlers()).get({ type, queue })
    if (handler?.kind === 'inline') return handler
    if (handler !== undefined)
      throw invalidArgument(
        'job',
        `'${type}' has an inThread() handler. Pass its module's function to handle() instead`,
      )
    throw invalidArgument(
      'job',
      `no handler for the job type '${type}' in the queue '${queue}'. Add its class to the providers of a module`,
    )
  }
}
