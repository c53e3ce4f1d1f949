/** Finds and runs the entity handlers of a module. The module's own copy of Holdfast does the work. */
import type { JobContext } from '../src/definitions/job-context.ts'
import type { Middleware } from '../src/definitions/middleware.ts'
import type { Exchange, ModuleInput, ModuleOutput, RunMessage } from '../src/rules/entities/exchange.ts'
import { sendable } from './clonable.ts'
import type { EntityIdentity, ModuleUse } from './member-protocol.ts'
import { type PreparedOutput, prepareOutput } from './run-values.ts'

export type ModuleHandler = (input: unknown, context: JobContext<unknown>) => unknown

/** A result of `handleEntity`. */
export interface ExportedEntity {
  readonly entity: EntityIdentity
  readonly run: RunMessage
}

/** A default export is one entity handler, or lists several in `entityHandlers`, as that of a Nest thread module does. */
export function exportedEntities(exported: unknown): readonly ExportedEntity[] {
  const { entity, run, entityHandlers = [] } = Object(exported)
  return entity !== undefined && typeof run === 'function' ? [{ entity, run }] : entityHandlers
}

/** The worker never sees a module's handler, so even its valid options would have no effect. */
function findOptionProblem(exported: unknown): string | null {
  const name = ['concurrency', 'needs'].find((each) => each in Object(exported))
  return name === undefined ? null : `the option "${name}" has no effect in a module. Pass it to inThread() instead`
}

const describe = ({ name, version, job }: EntityIdentity): string =>
  `version ${version} of the entity '${name}' in the queue '${job.queue}'`

/** Returns the reason why a default export does not fit an `inThread()` call, or null if it fits. */
export function findExportProblem(exported: unknown, { entity: expected }: ModuleUse): string | null {
  const handled = exportedEntities(exported).map(({ entity }) => describe(entity))
  if (expected === undefined) {
    if (typeof exported === 'function') return null
    if (handled.length === 0) return 'expected `export default` of a function (input, ctx) => output'
    return `it handles ${handled[0]}, but inThread() was given a job definition. Pass the entity definition`
  }
  if (handled.includes(describe(expected))) return findOptionProblem(exported)
  if (handled.length === 0)
    return `expected \`export default handleEntity(entity, handlers)\` for ${describe(expected)}`
  return `it handles ${handled.join(' and ')}, but the worker has ${describe(expected)}. Import the same definition in both`
}

/** `call` applies the module's `run` hooks, which must see only the message and the reply. */
export async function runMessage(
  { run }: ExportedEntity,
  { message, delivery }: ModuleInput,
  middleware: readonly Middleware[],
  call: (handler: ModuleHandler, input: unknown) => unknown,
): Promise<PreparedOutput> {
  const exchange: Exchange = { delivery, middleware, outcome: null }
  const [reply, , omitted = null] = prepareOutput(await call((_, context) => run(message, context, exchange), message))
  const output: ModuleOutput = { reply, outcome: sendable(exchange.outcome, 'changes') }
  return [output, undefined, omitted]
}
