/**
 * Enqueueing inside the caller's own transaction. All is checked before anything is written, and nothing is awaited that need
 * not be: the first statement is on its way when `enqueueTx` returns. In a synchronous transaction the job is then written
 * already, and what went wrong is thrown rather than rejected, since the transaction would commit before a rejection is heard.
 */

import type { DependencyResolver } from '../../actors/dependencies/dependency-resolver.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { type SpanSwitch, traced } from '../../actors/kernel/spans.ts'
import type { EnqueueResult } from '../../backends/protocol/index.ts'
import { awaitSteps, runSteps, type TransactionalEnqueue } from '../../backends/transactional.ts'
import { type HoldfastError, isHoldfastError } from '../../core/errors.ts'
import type { JobDefinition } from '../../core/job.ts'
import type { EnqueueOptions, JobContract } from '../../definitions/job-definition.ts'
import {
  type AsynchronousTransaction,
  type CallerTransaction,
  refuse,
  requireDialect,
  type SynchronousTransaction,
} from '../../transactions/caller-transaction.ts'
import { recogniseTransaction } from '../../transactions/recognise.ts'
import { dependenciesOf, requireIds, withParents } from '../dependencies/parents.ts'
import { checkTaken, type DefinitionContext, type EnqueueTarget, takeJob, toTarget } from './enqueue.ts'

export interface EnqueueTxContext {
  readonly backend: BackendActor
  readonly definition: DefinitionContext
  readonly dependencyResolver: DependencyResolver
  readonly spans: SpanSwitch
}

export interface EnqueueTxRequest {
  readonly job: JobContract | string
  readonly input: unknown
  readonly options: EnqueueOptions
}

/** Rejects; inside an open synchronous transaction it throws. */
export const enqueueTx = (
  context: EnqueueTxContext,
  transaction: unknown,
  request: EnqueueTxRequest,
): Promise<EnqueueResult> =>
  throughTransaction(context.backend, transaction, {
    now: (caller) => enqueueNow(context, caller, request),
    later: (caller) => enqueueLater(context, caller, request),
  })

interface Writes<T> {
  readonly now: (caller: SynchronousTransaction) => T
  readonly later: (caller: AsynchronousTransaction) => Promise<T>
}

/** Rejects; inside an open synchronous transaction it throws. */
export function throughTransaction<T>(
  backend: BackendActor,
  transaction: unknown,
  { now, later }: Writes<T>,
): Promise<T> {
  let caller: CallerTransaction
  try {
    caller = recogniseTransaction(transaction)
    // Where none is open, nothing can commit before a rejection is heard.
    // @guard enqueue-requires-open-transaction
    caller.requireOpen()
  } catch (problem) {
    return rejectFirst(backend, problem)
  }
  return caller.isSynchronous ? Promise.resolve(now(caller)) : later(caller)
}

/** That a store has no transactions matters more than that this is none. */
async function rejectFirst(backend: BackendActor, problem: unknown): Promise<never> {
  const store = backend.transactional()
  throw toHoldfastError(store, problem)
}

function enqueueNow(
  { backend, definition, spans }: EnqueueTxContext,
  caller: SynchronousTransaction,
  request: EnqueueTxRequest,
): EnqueueResult {
  const store = storeOf(backend, caller)
  const target = toTarget(request.job)
  const taken = takeHeld(target, request, definition)
  const checking = checkTaken(target, taken)
  if (checking !== undefined) {
    checking.catch(() => {}) // What it comes to no longer matters.
    throw refuse(`it is synchronous, and the schema of '${target.type}' is not: validate before the transaction`)
  }
  try {
    return traced(spans, [taken], ([job = taken]) => runSteps(store.enqueue(job), caller.execute))
  } catch (error) {
    throw toHoldfastError(store, error)
  }
}

/** Nothing is noted under what it waits for, which others may be about to end: the job asks for it once the transaction has ended. */
function takeHeld(
  target: EnqueueTarget,
  { input, options }: EnqueueTxRequest,
  context: DefinitionContext,
): JobDefinition {
  const taken = takeJob(target, input, options, context)
  requireIds(taken)
  return withParents(taken)
}

async function enqueueLater(
  { backend, definition, dependencyResolver, spans }: EnqueueTxContext,
  caller: AsynchronousTransaction,
  request: EnqueueTxRequest,
): Promise<EnqueueResult> {
  const store = storeOf(backend, caller)
  const target = toTarget(request.job)
  const taken = takeHeld(target, request, definition)
  const checking = checkTaken(target, taken)
  if (checking !== undefined) await checking
  try {
    const probing = caller.probe()
    if (probing !== null) await probing
    const result = await traced(spans, [taken], ([job = taken]) => awaitSteps(store.enqueue(job), caller.execute))
    store.written?.(taken, result, caller.onEnd ?? null)
    if (taken.after !== undefined) caller.onEnd?.(() => dependencyResolver.note(dependenciesOf([taken])))
    return result
  } catch (error) {
    throw toHoldfastError(store, error)
  }
}

export function storeOf(backend: BackendActor, caller: CallerTransaction): TransactionalEnqueue {
  const store = backend.transactional()
  requireDialect(caller, store.dialect)
  return store
}

export const toHoldfastError = (store: TransactionalEnqueue, error: unknown): HoldfastError =>
  isHoldfastError(error) ? error : store.toError(error)
