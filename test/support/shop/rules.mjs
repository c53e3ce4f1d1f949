// Judges an order by the ledger of its external calls. It uses no code of Holdfast.

const PAYMENTS = ['charge', 'invoice']
const SHIPMENTS = ['express', 'ship']
/** The calls that each compensation undoes. */
const UNDOES = { void: ['charge'], withdraw: ['express'], refund: [...PAYMENTS, ...SHIPMENTS] }

/** Returns the first fault of an order with its history, or nothing. */
export function judgeOrder({ faults, ...plan }, records) {
  const [fault] = faultsOfOrder(plan, records)
  const history = records.map(({ number, ...record }) => `\n  ${Object.values(record).join(' ')}`)
  return fault === undefined ? [] : [`${fault}: ${JSON.stringify(plan)}${history.join('')}`]
}

/** The services perform each key once. */
function* faultsOfOrder({ number, isCancelled }, records) {
  const keys = new Set()
  let inEffect = []
  const count = (calls) => inEffect.filter((call) => calls.includes(call)).length
  for (const { call, key, fault } of records) {
    if (fault === 'down' || keys.has(key)) continue
    keys.add(key)
    inEffect = [...inEffect.filter((each) => !UNDOES[call]?.includes(each)), call]
    if (PAYMENTS.includes(call) && count(PAYMENTS) > 1) yield `order ${number} was paid twice`
    if (SHIPMENTS.includes(call) && count(SHIPMENTS) > 1) yield `order ${number} was shipped twice`
    if (SHIPMENTS.includes(call) && count(PAYMENTS) === 0) yield `order ${number} was shipped without a payment`
  }
  const [payments, shipments] = [count(PAYMENTS), count(SHIPMENTS)]
  if (payments !== shipments || (shipments === 0 && !isCancelled))
    yield `order ${number} ends with ${payments} payments and ${shipments} shipments`
}
