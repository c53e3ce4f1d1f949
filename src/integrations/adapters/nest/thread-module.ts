/** Runs decorated methods in a handler thread or process, inside a Nest application context of its own. */
import type { INestApplicationContext } from '@nestjs/common'
import { HoldfastError } from '../../../core/errors.ts'
import { DEFAULTS } from '../../../core/options/config.ts'
import { HandlerTable } from '../../../definitions/handler-table.ts'
import { discoverMethods, type HandlerMethod } from './discovery.ts'
import { loadNest } from './load-nest.ts'

let hasThreadContext = false

/** True in a handler thread or process. If its module imports `HoldfastModule`, that module must not start workers. */
export const isHandlerThread = (): boolean => hasThreadContext

/**
 * Creates the exports of the file that the `thread` option of a decorator names. Each thread or process creates its own
 * instances of the providers of `module`, which is a Nest module. Export `setup` and `teardown` by name, and `handler`
 * as the default. `teardown` calls the shutdown hooks of the providers before the thread or process exits. Those hooks
 * have 5 s in total.
 */
export function threadModule(module: object): {
  readonly setup: () => Promise<object>
  readonly teardown: (app: object) => Promise<void>
  readonly handler: (input: unknown, ctx: { readonly type: string; readonly queue?: string }) => unknown
} {
  let methods: HandlerTable<HandlerMethod> | null = null
  const handler = (input: unknown, ctx: { readonly type: string; readonly queue?: string }): unknown => {
    const method = methods?.get({ type: ctx.type, queue: ctx.queue ?? DEFAULTS.queue })
    if (method !== undefined) return method.run(input, ctx)
    const message =
      methods === null
        ? 'the thread file does not export setup. Export all results of threadModule()'
        : `the module passed to threadModule() has no handler for the job type '${ctx.type}'. Add its provider`
    throw new HoldfastError('HANDLER_MODULE_INVALID', message)
  }
  const setup = async (): Promise<object> => {
    hasThreadContext = true
    const nest = await loadNest()
    const { NestFactory, ModulesContainer } = nest.core
    const app = await NestFactory.createApplicationContext(module as never, {
      abortOnError: false,
      logger: ['warn', 'error', 'fatal'],
    })
    const found = discoverMethods(nest, app.get(ModulesContainer), [])
    methods = new HandlerTable(found.filter(({ entityHandler }) => entityHandler === undefined))
    // `workers/entity-runner.ts` reads this property of the default export.
    Object.assign(handler, { entityHandlers: found.flatMap(({ entityHandler }) => entityHandler ?? []) })
    return app
  }
  const teardown = (app: object): Promise<void> => (app as INestApplicationContext).close()
  return { setup, teardown, handler }
}
