/** `durableContext`. The SDK shows a context to `prepareStep` before any tool sees it, so it needs its own wrapper. */
import { invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import { AgentRun } from './agent-run.ts'
import { checkArguments } from './errors.ts'

/**
 * Wraps `toolsContext`, or `experimental_context` in SDK 6. When a chat continues an answer after an approval or a page
 * tool, it restores the earlier changes immediately, so that `prepareStep` sees them. Returns the same object.
 *
 * With or without this wrapper, changes to private fields, and to instances that hold a function or a connection, are
 * not checkpointed. Without the wrapper, a change in the same step as an approval does not withhold a tool. In SDK 7,
 * keep the tool that has changed a shared object in `activeTools`.
 */
export function durableContext<Context extends object>(ctx: JobContext<unknown>, context: Context): Context {
  return checkArguments(() => {
    const run = AgentRun.of(ctx)
    if (typeof context !== 'object' || context === null)
      throw invalidArgument('context', `expected an object; got ${show(context)}`)
    if (run.scope.key === null) run.chat?.contexts.restoreWhole(context)
    return context
  })
}
