/**
 * The `holdfast/testing` entry point. It runs a handler to completion without a database and without waiting, and
 * detects behaviour that would change after a crash.
 */

import { inspect, isDeepStrictEqual } from 'node:util'
import { systemClock } from '../../core/clock.ts'
import { invalidArgument, isHoldfastError } from '../../core/errors.ts'
import { eventSignal } from '../../core/event-names.ts'
import { refuseUnknown, show } from '../../core/options/config.ts'
import { createLogger } from '../../core/telemetry.ts'
import { withLostMarks } from '../../core/values/lost-parts.ts'
import type { UnlimitedCode } from '../../core/warning-codes.ts'
import type { AppContext } from '../../definitions/app-context.ts'
import type { ReplyOf } from '../../definitions/entity.ts'
import { restoreClasses } from '../../definitions/entity-classes.ts'
import { addressOf } from '../../definitions/event.ts'
import type { InlineHandler } from '../../definitions/handler.ts'
import type { StepRecord } from '../../definitions/step.ts'
import type { RunMessage } from '../../rules/entities/exchange.ts'
import type { InlineEntityHandler } from '../../rules/entities/handler.ts'
import { markerName } from '../../rules/steps/markers.ts'
import { parseOpenTransaction } from '../../transactions/caller-transaction.ts'
import { type EntityRehearsal, messageAsJob, type RehearsedJob, type RehearsedMessage } from './entity-rehearsal.ts'
import { mismatchError, Pass } from './pass.ts'
import type { Invocation, Rehearsal, RehearseOptions, SubJobStub } from './rehearsal.ts'

/** An ISO date, or a Unix time in seconds or milliseconds. */
const TIMES = /\d{4}-\d\d-\d\d|(?<!\d)\d{10}(?=(?:\d{3})?(?!\d))/g
/** A date in any time zone starts within this time of now. */
const NEAR_MS = 2 * 86_400_000

export type { EntityRehearsal, Invocation, Rehearsal, RehearsedMessage, RehearseOptions, SubJobStub }

const OPTIONS = new Set([
  'results',
  'subJobs',
  'signals',
  'callbacks',
  'events',
  'checkpoints',
  'crash',
  'context',
  'resources',
  'transaction',
  'middleware',
])

/**
 * Runs one message of an entity like a job, and also returns the new state, the timers and the sends. With the `crash`
 * option, they must be the same after simulated crashes.
 */
export function rehearse<State, Messages, Replies, Type extends keyof Messages & string, Context = AppContext>(
  handler: InlineEntityHandler<State, Messages, Replies, Context>,
  input: RehearsedMessage<Type, NoInfer<Messages>[Type]>,
  options?: RehearseOptions<Context>,
): Promise<EntityRehearsal<State, ReplyOf<Replies, Type>>>
/**
 * Runs a handler to completion in a test, without waiting for sleeps, `waitFor` timeouts or retry delays. Rejects with
 * JOB_DEAD if the job is dead-lettered. With the `crash` option, it also simulates a crash after each checkpoint. It
 * rejects with BAD_STEP if the handler behaves differently after such a crash.
 */
export function rehearse<Context = AppContext>(
  handler: InlineHandler<Context>,
  input: unknown,
  options?: RehearseOptions<Context>,
): Promise<Rehearsal>
export async function rehearse(
  handler: InlineHandler<unknown>,
  input: unknown,
  options: RehearseOptions<unknown> = {},
): Promise<Rehearsal> {
  if (handler?.kind !== 'inline')
    throw invalidArgument(
      'handler',
      'expected handle(job, run); for a thread handler, pass the default export of its module as `run`',
    )
  if (handler.batch !== undefined)
    throw invalidArgument(
      'handler',
      "a batch handler has no steps to rehearse; test it with runUntilEmpty() on connect('memory:')",
    )
  checkOptions(options)
  if (handler.entity === undefined) return rehearseJob({ handler, input, readChanges: () => ({}) }, options)
  const job = await messageAsJob(
    handler.entity,
    handler.run as RunMessage,
    input as RehearsedMessage,
    options.middleware ?? [],
  )
  const { needs } = handler
  const rehearsal = await rehearseJob({ ...job, handler: { ...job.handler, ...(needs && { needs }) } }, options)
  const reply = restoreClasses(handler.entity, rehearsal.output)
  return Object.assign(rehearsal, { reply, output: reply })
}

async function rehearseJob(job: RehearsedJob, options: RehearseOptions<unknown>): Promise<Rehearsal> {
  const { handler, input, readChanges } = job
  const baselinePass = new Pass(handler, options, null)
  const baseline = { ...(await baselinePass.play(input)), ...readChanges() }
  const unused = Object.keys(options.results ?? {}).find((name) => !baselinePass.names.has(name))
  if (unused !== undefined)
    throw invalidArgument(
      'results',
      `the handler never called the step '${unused}'; it called ${inspect([...baselinePass.names])}`,
    )
  checkStubsWereUsed(options, baseline)
  const { signals = {} } = options
  for (const [name] of Array.isArray(signals) ? signals : Object.entries(signals))
    if (!baselinePass.signals.has(name))
      throw invalidArgument(
        'signals',
        `the handler never waited for the signal '${name}'; it waited for ${inspect([...baselinePass.signals])}`,
      )
  if (options.crash === undefined) return baseline
  const crashPass = new Pass(handler, options, baselinePass)
  const crashResult = await crashPass.play(input).catch((error: unknown) => {
    throw isHoldfastError(error) && error.code === 'JOB_DEAD' ? mismatchError(`the job fails: ${error.message}`) : error
  })
  const skipped = baseline.steps.find(({ name }) => baselinePass.names.has(name) && !crashPass.names.has(name))?.name
  const advice = 'return state from a step instead of keeping it in an outer variable'
  if (skipped !== undefined) throw mismatchError(`the handler skips '${skipped}'; ${advice}`, skipped)
  for (const [field, value] of Object.entries({ output: crashResult.output, ...readChanges() })) {
    const original: unknown = Reflect.get(baseline, field)
    const subject = field === 'output' ? 'the output' : `the value of ${field}`
    if (!isDeepStrictEqual(withLostMarks(value), withLostMarks(original)))
      throw mismatchError(`${subject} is ${inspect(value)} instead of ${inspect(original)}; ${advice}`)
  }
  const { crash: _crash, ...withoutCrash } = options
  const createPass = (withCrashes: boolean) => new Pass(handler, withCrashes ? options : withoutCrash, baselinePass)
  warnOfTimedNames(input, baseline.steps)
  const changed = await findLostState([...crashPass.changedResults.keys()], createPass, input)
  if (changed === undefined) return { ...baseline, steps: crashResult.steps, runs: crashResult.runs }
  const actual = inspect(crashPass.changedResults.get(changed))
  const inputs = baseline.invocations.find(({ step }) => step === changed)?.inputs
  if (inputs !== undefined)
    throw mismatchError(`'${changed}' has the inputs ${actual} instead of ${inspect(inputs)}; ${advice}`, changed)
  const expected = inspect(baseline.steps.find(({ name }) => name === changed)?.value)
  throw mismatchError(`the step '${changed}' returns ${actual} instead of ${expected}; ${advice}`, changed)
}

/**
 * The sequence of control passes: `c` runs normally and `k` simulates crashes. A random result matches the sequence
 * about once in a million times, and it is aperiodic so that a counter cannot match it.
 */
const CONTROL_SEQUENCE = 'cckckkcckkkcckckkck'

/**
 * Distinguishes lost state from randomness. Returns the first step whose result differs in every pass with crashes and
 * in no other pass.
 */
async function findLostState(
  steps: readonly string[],
  createPass: (withCrashes: boolean) => Pass,
  input: unknown,
): Promise<string | undefined> {
  let suspects = steps
  for (const control of CONTROL_SEQUENCE) {
    if (suspects.length === 0) break
    const withCrashes = control === 'k'
    const pass = createPass(withCrashes)
    const [{ status }] = await Promise.allSettled([pass.play(input)])
    // The result is inconclusive if the steps cannot be repeated this often.
    if (status === 'rejected') return undefined
    suspects = suspects.filter((name) => pass.changedResults.has(name) === withCrashes)
  }
  return suspects[0]
}

function checkStubsWereUsed(
  { subJobs = {}, callbacks = {}, events = [] }: RehearseOptions<unknown>,
  { invocations, steps }: Rehearsal,
): void {
  for (const address of events.map(([event, key]) => addressOf(event, key)))
    if (!steps.some(({ name }) => name === eventSignal(address, 1)))
      throw invalidArgument('events', `the handler never waited for the event '${address}'`)
  for (const callback of Object.keys(callbacks))
    if (!steps.some(({ name }) => name === markerName('callback', callback)))
      throw invalidArgument('callbacks', `the handler never called ctx.callback('${callback}')`)
  // A call that has finished in the given checkpoints is not among the invocations.
  const stored = steps.flatMap(({ name, kind }) => (kind === 'invoke' ? name : []))
  const invoked = [...new Set([...invocations.map(({ step }) => step), ...stored])]
  const unused = Object.keys(subJobs).find((name) => !invoked.includes(name))
  if (unused !== undefined)
    throw invalidArgument('subJobs', `the handler never invoked '${unused}'; it invoked ${inspect(invoked)}`)
}

function checkOptions(options: RehearseOptions<unknown>): void {
  refuseUnknown(options, OPTIONS, 'options')
  const { crash, results = {}, subJobs = {}, signals = {}, callbacks = {}, events = [], transaction } = options
  if (crash !== undefined && crash !== 'everywhere')
    throw invalidArgument('crash', `expected 'everywhere'; got ${show(crash)}`)
  for (const [field, value] of Object.entries({ results, subJobs, signals, callbacks }))
    if (typeof value !== 'object' || value === null)
      throw invalidArgument(field, `expected values by name; got ${show(value)}`)
  if (Array.isArray(signals) && !signals.every(Array.isArray))
    throw invalidArgument('signals', 'expected values by name, or pairs [name, value]')
  if (!Array.isArray(events) || !events.every(Array.isArray))
    throw invalidArgument('events', 'expected an array of [event, key, value]')
  parseOpenTransaction(transaction)
}

const containsCurrentTime = (text: string): boolean =>
  (text.match(TIMES) ?? []).some(
    (time) => Math.abs((time.includes('-') ? Date.parse(time) : Number(time) * 1_000) - systemClock.now()) < NEAR_MS,
  )

/**
 * Warns about a step name that contains the current date or time. The passes of a rehearsal run within the same second,
 * so comparing them cannot show that such a name changes when the job resumes later. This is only a warning, because
 * the name may have reached the handler in a way that is not visible here.
 */
function warnOfTimedNames(input: unknown, steps: readonly StepRecord[]): void {
  const index = steps.findIndex(({ name }) => containsCurrentTime(name))
  const step = steps[index]?.name
  if (step === undefined) return
  // A time from the input or from an earlier step is the same in every run.
  const storedValues = [input, ...steps.slice(0, index).map(({ value }) => value)]
  if (containsCurrentTime(inspect(storedValues, { depth: null, maxArrayLength: null, maxStringLength: null }))) return
  createLogger().warn(
    { code: 'STEP_NAME_HAS_TIME' satisfies UnlimitedCode, step },
    `the step name '${step}' contains the current time, so the step may run again when the job resumes. Read the time inside an earlier step`,
  )
}
