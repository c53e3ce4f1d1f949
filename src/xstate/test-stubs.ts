/** The stubs of `testMachine`, and the job context in which its actions and stubs run. */
import { type AnyActorLogic, type AnyStateMachine, fromPromise } from 'xstate'
import { invalidArgument } from '../core/errors.ts'
import { show } from '../core/options/config.ts'
import { handle } from '../definitions/handler.ts'
import type { JobContext, JobLogger } from '../definitions/job-context.ts'
import { defineJob } from '../definitions/job-definition.ts'
import { Pass } from '../testing/pass.ts'
import { actorsOf, allActorsOf, kindOf } from './structure.ts'

export type Stubs = ReadonlyMap<string, AnyActorLogic>

function parseStub(machine: AnyStateMachine, name: string, stub: unknown): AnyActorLogic {
  const logic = typeof stub === 'function' ? fromPromise(async ({ input }) => stub(input)) : (stub as AnyActorLogic)
  if (typeof logic?.transition !== 'function')
    throw invalidArgument(`actors.${name}`, `expected a function or an actor logic; got ${show(stub)}`)
  // `provide` reaches only the root machine, whereas a promise is replaced when it runs.
  const promises = [...allActorsOf(machine)].filter(([, each]) => each !== undefined && kindOf(each) === 'promise')
  const names = new Set([
    ...actorsOf(machine).keys(),
    ...(kindOf(logic) === 'promise' ? promises.map(([each]) => each) : []),
  ])
  if (names.has(name)) return logic
  throw invalidArgument(
    'actors',
    `the machine has no actor '${name}' that this stub can replace; use one of: ${[...names].join(', ')}`,
  )
}

export const parseStubs = (machine: AnyStateMachine, actors: object): Stubs =>
  new Map(Object.entries(actors).map(([name, stub]) => [name, parseStub(machine, name, stub)]))

/** Returns the stubs for `provide`. A promise keeps its logic, because the machine may spawn that logic by value. */
export function providedStubs(machine: AnyStateMachine, stubs: Stubs): Record<string, AnyActorLogic> {
  const actors = actorsOf(machine)
  const isPromise = (logic: AnyActorLogic | undefined): boolean => logic !== undefined && kindOf(logic) === 'promise'
  return Object.fromEntries(
    [...stubs].filter(([name, stub]) => actors.has(name) && !(isPromise(stub) && isPromise(actors.get(name)))),
  )
}

export interface TestJob {
  readonly type: string
  readonly context: unknown
  readonly log: JobLogger
}

/** Calls `run` in a rehearsed job, so that `jobContext(self)` works. An error is returned instead of being retried. */
export async function runInJob<Result>(
  { type, context, log }: TestJob,
  run: (job: JobContext<unknown>) => Promise<Result>,
): Promise<PromiseSettledResult<Result>> {
  let result!: PromiseSettledResult<Result>
  const handler = handle(defineJob(type), async (_, job: JobContext<unknown>) => {
    // A rehearsal is silent, but a test should show the machine's warnings.
    const logging = new Proxy(job, { get: (_job, name) => (name === 'log' ? log : Reflect.get(job, name)) })
    const [settled] = await Promise.allSettled([run(logging)])
    job.signal.throwIfAborted()
    result = settled
  })
  await new Pass(handler, { context }, null).play(null)
  return result
}
