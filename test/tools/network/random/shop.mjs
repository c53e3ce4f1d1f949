// The shop's orders in a run. Each producer places and cancels orders, and also acts as an operator who recovers them.
import { appendFileSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { CLEAN_UPS, RECOVERIES } from '../../../support/shop/operator.mjs'
import { cancelOrder, defineShop, placeOrder, planOrder } from '../../../support/shop/orders.mjs'
import { now } from '../../stress/journal.mjs'
import { report } from '../hosts/program.mjs'
import { retrying } from '../retrying.mjs'
import { drawing } from './plan.mjs'

const ORDER_MS = 3_000
const OPERATOR_MS = 2_000
const CANCEL_MS_MAX = 4_000
/** Longer than the faults of a run can cut off a producer. */
const PURGE_AGE = '55s'

export function openLedger(folder) {
  const file = `${folder}/shop.jsonl`
  const readAll = () =>
    readFileSync(file, { encoding: 'utf8', flag: 'a+' })
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line))
  return {
    readAll,
    read: (number) => readAll().filter((record) => record.number === number),
    append: (record) => appendFileSync(file, `${JSON.stringify({ ...record, pid: process.pid, at: now() })}\n`),
  }
}

/** `numberAt` returns the number of the producer's nth order. */
export async function runShop(holdfast, hf, { folder, numberAt, isStopping }) {
  const [shop, ledger, draw] = [defineShop(holdfast), openLedger(folder), drawing(`shop ${numberAt(0)}`)]
  const pick = (choices) => Object.values(choices)[draw(0, Object.keys(choices).length - 1)]
  const cancellations = []

  async function cancelLater(plan, ids) {
    await sleep(draw(0, CANCEL_MS_MAX))
    await retrying(() => cancelOrder(hf, plan, ids, ledger))
  }

  async function sell() {
    for (let call = 0; !isStopping(); call += 1) {
      const [drawForOrder, from] = [drawing(`order ${numberAt(call)}`), now()]
      const plan = planOrder(numberAt(call), () => drawForOrder(0, 999) / 1_000)
      const ids = await retrying(() => placeOrder(hf, shop, plan))
      report('sold', { plan, from })
      if (plan.cancels !== 'nothing') cancellations.push(cancelLater(plan, ids))
      await sleep(ORDER_MS)
      if (plan.repeatsWebhook) await retrying(() => placeOrder(hf, shop, plan))
    }
  }

  async function operate() {
    while (!isStopping()) {
      await retrying(() => pick(RECOVERIES)(hf))
      await retrying(() => pick(CLEAN_UPS)(hf, PURGE_AGE))
      await sleep(OPERATOR_MS)
    }
  }

  await Promise.all([sell(), operate()])
  await Promise.all(cancellations)
}
