// The rules for the sagas of `orders.mjs` and `shop.mjs`, and their ledgers of effects.
import { isDeepStrictEqual } from 'node:util'
import { judgeOrder } from '../../../support/shop/rules.mjs'
import { fateOf, TRIES } from './orders.mjs'

const STEPS = Object.keys(TRIES)
const POSITIONS_PER_STEP = Math.max(...Object.values(TRIES)) + 1

const isTry = ({ key }) => key !== undefined
const distinct = (records, field) => new Set(records.map((record) => record[field]))
const ordersOf = (survivors) => survivors.filter(({ kind, job }) => kind === 'order' && job !== undefined)
/** How far a job had come. A step returns after its last try. */
const positionOf = ({ step, attempt = POSITIONS_PER_STEP }) => STEPS.indexOf(step) * POSITIONS_PER_STEP + attempt

/** Each order ends as its number decides, and a completed one has received its signal once. */
function* orders({ survivors }) {
  for (const { number, job } of ordersOf(survivors)) {
    const { state, output, lastFailure } = job
    if (state !== fateOf(number) || (state === 'dlq' && lastFailure.code !== 'STEP_FAILED'))
      yield `order ${number} is ${state} (${lastFailure?.code ?? 'no failure'}), and should be ${fateOf(number)}`
    else if (state === 'completed' && !isDeepStrictEqual(output, [number, null]))
      yield `order ${number} got the signals ${JSON.stringify(output)}`
  }
}

/** A job never goes back to an earlier try, and repeats its latest one only under a new lease. */
function* repeatedTries(records) {
  let furthest = null
  for (const record of records.toSorted((one, other) => one.epoch - other.epoch || one.to - other.to)) {
    const progress = furthest === null ? 1 : positionOf(record) - positionOf(furthest)
    if (isTry(record) && (progress < 0 || (progress === 0 && record.epoch === furthest.epoch))) yield record
    if (progress >= 0) furthest = record
  }
}

/** Each step has exactly the tries that it needs. Only a try that was interrupted is repeated. */
function* effects({ survivors, effects: ledger, mayBeForgotten }) {
  for (const id of distinct(ledger, 'jobId'))
    for (const { step, attempt } of repeatedTries(ledger.filter((each) => each.jobId === id && !mayBeForgotten(each))))
      yield `job ${id} repeated try ${attempt} of '${step}' after its checkpoint`
  for (const { id, number, job } of ordersOf(survivors)) {
    const tries = (step) =>
      distinct(
        ledger.filter((each) => each.jobId === id && each.step === step && isTry(each)),
        'attempt',
      )
    if (fateOf(number) === 'cancelled' && tries('deliver').size > 0)
      yield `order ${number} was delivered without approval`
    if (job.state !== 'completed' && job.state !== 'dlq') continue
    for (const step of ['charge', 'deliver'])
      if (tries(step).size !== TRIES[step]) yield `order ${number} had ${tries(step).size} tries of '${step}'`
  }
}

/** A service that deduplicates by key applies each step of a job once, and never drops the step of another job. */
function* keys({ effects: ledger }) {
  const [keyOfStep, stepOfKey] = [new Map(), new Map()]
  for (const { jobId, step, key } of ledger.filter(isTry)) {
    const name = `'${step}' of job ${jobId}`
    if ((keyOfStep.get(name) ?? key) !== key) yield `${name} had two keys`
    if ((stepOfKey.get(key) ?? name) !== name) yield `${name} had the key of ${stepOfKey.get(key)}`
    keyOfStep.set(name, key)
    stepOfKey.set(key, name)
  }
}

/** A failed order is refunded under one key. A failover can lose a hook job, which the order then enqueues again. */
function* hooks({ survivors, effects: ledger, exposed, isSharded, mayBeForgotten }) {
  const exposedIds = distinct(exposed, 'id')
  for (const { id, number, job } of ordersOf(survivors)) {
    const refunds = ledger.filter((each) => each.orderId === id && each.step === 'refund' && isTry(each))
    const count = distinct(refunds, 'key').size
    const isExposed = exposedIds.has(id) || refunds.some(mayBeForgotten)
    const hasFailed = job.state === 'dlq' || job.state === 'cancelled'
    const [fewest, most] = hasFailed ? [isExposed && isSharded ? 0 : 1, isExposed ? 2 : 1] : [0, 0]
    if (count < fewest || count > most) yield `order ${number} is ${job.state}, and has ${count} refunds`
  }
}

/** A failover can lose a redrive of any earlier order, so only the later orders are judged after one. */
function* shop({ sold, shopCalls, mayBeForgotten }) {
  for (const { plan, from } of sold) {
    // A worker that is cut off can start a step after it has lost its lease, so the time of a cancel proves nothing.
    const calls = shopCalls.filter(({ number, call }) => number === plan.number && call !== 'cancel')
    if (!mayBeForgotten({ from, to: Number.POSITIVE_INFINITY })) yield* judgeOrder(plan, calls)
  }
}

export const ORDER_RULES = [orders, effects, keys, hooks, shop]
