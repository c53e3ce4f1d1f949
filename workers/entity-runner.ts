/** Runs a module whose default export comes from `handleEntity`. The module's own copy of Holdfast does the work. */
import type { JobContext } from '../src/definitions/job-context.ts'
import type { Middleware } from '../src/definitions/middleware.ts'
import type { Exchange, ModuleInput, ModuleOutput, RunMessage } from '../src/entities/exchange.ts'

type ModuleHandler = (input: unknown, context: JobContext<unknown>) => unknown

/** Returns the function of an entity handler, or null for any other value. */
export function entityFunctionOf(value: unknown): RunMessage | null {
  const { entity, run } = Object(value)
  return entity !== undefined && typeof run === 'function' ? run : null
}

/** `withHooks` applies the module's `run` hooks, which must see only the message and the reply. */
export const entityHandler =
  (
    run: RunMessage,
    middleware: readonly Middleware[],
    withHooks: (handler: ModuleHandler) => ModuleHandler,
  ): ModuleHandler =>
  async (input, context): Promise<ModuleOutput> => {
    const { message, delivery } = input as ModuleInput
    const exchange: Exchange = { delivery, middleware, outcome: null }
    const reply = await withHooks(() => run(message, context, exchange))(message, context)
    return { reply, outcome: exchange.outcome }
  }
