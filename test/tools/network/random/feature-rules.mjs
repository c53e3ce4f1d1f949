// The rules for the jobs of `features.mjs`. Like the stress checker, they use no code of Holdfast.
import { isDeepStrictEqual } from 'node:util'
import { QUEUES } from '../../../support/shop/orders.mjs'
import { repeats } from '../../stress/checker.mjs'
import { ACCOUNTS, partsOf, STEPS, SUB_JOBS } from './features.mjs'

export const isFinished = ({ state }) => ['completed', 'dlq', 'cancelled'].includes(state)
const MAY_FAIL = ['order', ...Object.values(QUEUES)]
const idsOf = (accepted) => new Set(accepted.map(({ id }) => id))
const ofKind = (survivors, wanted) => survivors.filter(({ kind }) => kind === wanted)
const completed = (survivors, kind) => ofKind(survivors, kind).filter(({ job }) => job?.state === 'completed')

/** Every stored job completes, including sub-jobs, ticks and the messages between entities. An order may fail. */
function* stuck({ jobs, lost, failedCallers, exposed, isSharded }) {
  const endedCallers = idsOf([...lost, ...failedCallers])
  // A primary of a Cluster can forget that a sub-job has completed. Its caller has the result, and so cancels it.
  const mayCancel = new Set([...endedCallers, ...idsOf(isSharded ? exposed : [])])
  for (const { id, queue, state, attempts, lastFailure, invokedBy } of jobs) {
    const endedWithCaller = endedCallers.has(id) || (state === 'cancelled' && mayCancel.has(invokedBy))
    if (MAY_FAIL.includes(queue) ? !isFinished({ state }) : state !== 'completed' && !endedWithCaller)
      yield `${queue} job ${id} is ${state} after ${attempts} attempts (${lastFailure?.message ?? 'no failure'})`
  }
}

function* missing({ survivors }) {
  for (const wanted of ['workflow', 'caller', 'booking', 'cart', 'order'])
    for (const { kind, number, job } of ofKind(survivors, wanted)) if (!job) yield `${kind} ${number} is missing`
}

/** After a step has returned, every later run gets the same result. */
function* steps({ survivors, mayBeForgotten, ...journals }) {
  const outputs = new Map(completed(survivors, 'workflow').map(({ number, job }) => [number, job.output]))
  for (const [index, step] of STEPS.entries())
    for (const record of journals[step]) {
      const { number, epoch: result } = record
      if (outputs.has(number) && outputs.get(number)[index] !== result && !mayBeForgotten(record))
        yield `workflow ${number} repeated its step '${step}' after the checkpoint`
    }
}

/** A call whose first checkpoint was lost runs again, like a step, and its sub-jobs then get new ids. */
function* subjobs({ survivors, jobs, exposed, isSharded }) {
  for (const { number, id, job } of completed(survivors, 'caller')) {
    const { length } = jobs.filter(({ invokedBy }) => invokedBy === id)
    const [fewest, most] = idsOf(exposed).has(id) ? [isSharded ? 0 : SUB_JOBS, 2 * SUB_JOBS] : [SUB_JOBS, SUB_JOBS]
    if (length < fewest || length > most) yield `caller ${number} has ${length} sub-jobs`
    if (!isDeepStrictEqual(job.output, partsOf(number))) yield `caller ${number} got the results ${job.output}`
  }
}

/** Each message changes its cart once and in order, and so does the message that the cart sends on. */
function* entities({ survivors, entities: states, exposed, isSharded }) {
  const mayDiffer = new Set(ofKind(isSharded ? exposed : [], 'cart').map(({ number }) => number))
  const certain = (numbers) => numbers.filter((number) => !mayDiffer.has(number))
  for (const { key, cart, audit } of states) {
    const sent = completed(survivors, 'cart').flatMap(({ producer, number }) => (producer === key ? [number] : []))
    if (!isDeepStrictEqual(cart, sent)) yield `the cart of ${key} has [${cart}] after the messages [${sent}]`
    if (!isDeepStrictEqual(certain(audit), certain(cart)))
      yield `the audit of ${key} has [${audit}], but its cart has [${cart}]`
  }
}

function* ticks({ jobs, ticks: completions, mayBeForgotten }) {
  const stored = jobs.filter(({ type }) => type === 'tick').map(({ scheduledFor }) => ({ number: scheduledFor }))
  for (const tick of repeats(stored)) yield `the tick at ${tick} has two jobs`
  for (const tick of repeats(completions.filter((each) => !mayBeForgotten(each))))
    yield `the tick at ${tick} was completed twice`
}

/** The rows of a transactional step fail over together with its job, so no window excuses a difference. */
function* transactions({ survivors, ledger, accounts }) {
  const booked = new Set(completed(survivors, 'booking').map(({ number }) => number))
  const written = new Set(ledger.map(({ number }) => number))
  for (const number of repeats(ledger)) yield `booking ${number} was committed twice`
  for (const number of booked) if (!written.has(number)) yield `booking ${number} is completed without its row`
  for (const { id, bookings } of accounts) {
    const { length } = ledger.filter(({ number }) => number % ACCOUNTS === id)
    if (bookings !== length) yield `account ${id} counts ${bookings} bookings, but the ledger has ${length}`
  }
}

/** A run has one failover, which can undo each completion and each checkpoint only once. */
function* repeated({ acks, ticks: completions, ...journals }) {
  const results = STEPS.map((step) => [
    `the step '${step}' of workflow`,
    [...new Map(journals[step].map((record) => [record.epoch, record])).values()],
  ])
  for (const [what, records] of [['job', acks], ['the tick at', completions], ...results])
    for (const number of repeats([...repeats(records)].map((each) => ({ number: each }))))
      yield `${what} ${number} was completed three times`
}

export const FEATURE_RULES = [stuck, missing, steps, subjobs, entities, ticks, transactions, repeated]
