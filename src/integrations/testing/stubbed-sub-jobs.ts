/**
 * Replaces the sub-jobs of a rehearsal with stubs. The caller's side of a call is real: its validation, checkpoints,
 * wait and errors. Only the enqueue is replaced. It computes the outcome and resumes the caller immediately.
 */

import { types } from 'node:util'
import type {
  CallOutcome,
  PreparedSubJobs,
  SubJobRequest,
  SubJobService,
} from '../../actors/attempt/steps/sub-job-service.ts'
import { decodeValue, encodeValue } from '../../backends/codec.ts'
import { toOutcome } from '../../client/subjobs/group-results.ts'
import type { SubJobs } from '../../client/subjobs/sub-job-services.ts'
import { type HoldfastError, invalidArgument } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import type { JobId } from '../../core/job.ts'
import { LIMITS, show } from '../../core/options/config.ts'
import type { InvokeMethod } from '../../core/steps/invoke-arguments.ts'
import { type HasClasses, markClasses, restoreClasses } from '../../definitions/entity-classes.ts'
import type { SubJobResult } from '../../definitions/sub-jobs.ts'
import type { StoredCall } from '../../rules/steps/sub-jobs.ts'
import type { Invocation, SubJobStub } from './rehearsal.ts'

export interface StubHost {
  readonly stubs: Readonly<Record<string, SubJobStub>>
  /** The stubs of the first pass. Later passes reuse their outcomes, because a stub may return random values. */
  readonly baseline: StubbedSubJobs | null
  /** Ends the rehearsal with an error that the handler cannot catch. */
  fail(problem: HoldfastError): void
  /** Keeps the clock from skipping ahead until `work` has settled. */
  holdTime<T>(work: Promise<T>): Promise<T>
}

const copyValue = (value: unknown, field: string): unknown => decodeValue(encodeValue(value, field))

export class StubbedSubJobs {
  /** Keyed by step name. */
  readonly invocations = new Map<string, Invocation>()
  readonly #outcomes = new Map<string, Promise<CallOutcome>>()
  readonly #host: StubHost

  constructor(host: StubHost) {
    this.#host = host
  }

  createService({ service, resumeCaller }: SubJobs): SubJobService {
    const prepare = (caller: JobId, request: SubJobRequest): PreparedSubJobs => {
      const prepared = service.prepare(caller, request)
      const inputs = request.entries.map(({ input }) => copyValue(input, 'input'))
      return {
        settings: prepared.settings,
        count: prepared.count,
        sequenced: prepared.sequenced,
        validate: () => this.#host.holdTime(prepared.validate()),
        // No sub-job is stored, and `rehearse` compares the inputs of the runs itself.
        digest: () => '',
        inputHashes: () => [],
        matches: async () => true,
        checkDeadlock: async () => false,
        enqueue: async (call) => {
          await this.#host.holdTime(this.#runOnce(call, request.method, inputs, Object(request.entries[0]?.job)))
          await resumeCaller(call.group)
          return null
        },
      }
    }
    return {
      prepare,
      admit: async () => undefined,
      register: async () => true,
      advance: async () => undefined,
      cancel: async () => undefined,
      // A call without inputs is never enqueued, so it runs here.
      readOutcome: (call, method) => this.#runOnce(call, method, [], {}),
    }
  }

  #runOnce(
    call: StoredCall,
    method: InvokeMethod,
    inputs: readonly unknown[],
    target: HasClasses,
  ): Promise<CallOutcome> {
    const { name, head } = call
    const { baseline } = this.#host
    if (!this.invocations.has(name))
      this.invocations.set(name, {
        step: name,
        type: head.type,
        queue: head.queue,
        inputs: restoreClasses(target, inputs),
      })
    const outcome =
      this.#outcomes.get(name) ??
      (baseline === null ? undefined : baseline.#outcomes.get(name)) ??
      this.#run(call, method, inputs, target)
    this.#outcomes.set(name, outcome)
    return outcome
  }

  async #run(
    call: StoredCall,
    method: InvokeMethod,
    inputs: readonly unknown[],
    target: HasClasses,
  ): Promise<CallOutcome> {
    const { stubs } = this.#host
    const problem = inputs.length === 0 ? null : findProblem(stubs, call, method)
    if (problem !== null) {
      this.#host.fail(invalidArgument('subJobs', problem, { step: call.name }))
      return { value: '' }
    }
    const stub = stubs[call.name]
    const results: SubJobResult<unknown>[] = []
    for (const [index, input] of inputs.entries())
      results.push(
        await runStub(method === 'invokeMany' && Array.isArray(stub) ? stub[index] : stub, input, index, target),
      )
    return toOutcome(call, method, results, LIMITS.payloadBytes)
  }
}

function findProblem(stubs: StubHost['stubs'], { name, head }: StoredCall, method: InvokeMethod): string | null {
  if (!Object.hasOwn(stubs, name))
    return `ctx.${method}('${name}') has no stub, and a rehearsal does not run the job '${head.type}'. Pass { subJobs: { '${name}': (input) => output } }`
  const stub = stubs[name]
  if (method !== 'invokeMany' || typeof stub === 'function' || types.isNativeError(stub)) return null
  if (Array.isArray(stub) && stub.length === head.count) return null
  const actual = Array.isArray(stub) ? `an array of length ${stub.length}` : show(stub)
  return `expected a function, an Error or an array of length ${head.count} for ctx.invokeMany('${name}'); got ${actual}`
}

async function runStub(
  stub: unknown,
  input: unknown,
  index: number,
  target: HasClasses,
): Promise<SubJobResult<unknown>> {
  try {
    // The stub gets its own copy, so that it cannot change the recorded input.
    const output = await (typeof stub === 'function'
      ? stub(restoreClasses(target, copyValue(input, 'input')), index)
      : stub)
    if (types.isNativeError(output)) throw output
    return { status: 'fulfilled', value: copyValue(markClasses(target, output), 'output') }
  } catch (error) {
    return { status: 'rejected', reason: toFailure(error) }
  }
}
