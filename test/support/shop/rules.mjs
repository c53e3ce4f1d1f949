// Judges an order by the ledger of its external calls. It uses no code of Holdfast.

const PAYMENTS = ['charge', 'invoice']
const SHIPMENTS = ['express', 'ship']
/** The calls that each compensation undoes. */
const UNDOES = { void: ['charge'], withdraw: ['express'], refund: [...PAYMENTS, ...SHIPMENTS] }

/** Returns the first fault of an order with its history, or nothing. */
export function judgeOrder({ faults, ...plan }, records) {
  const [fault] = [faultsOfCancel, faultsOfHooks, faultsOfOrder].flatMap((rule) => [...rule(plan, records)])
  const history = records.map(({ number, ...record }) => `\n  ${Object.values(record).join(' ')}`)
  return fault === undefined ? [] : [`${fault}: ${JSON.stringify(plan)}${history.join('')}`]
}

const isWork = ({ call, hookOf }) => call !== 'cancel' && hookOf === undefined

/** Only a job that `cancel` has found running may go on. */
function* faultsOfCancel({ number, cancels, shipping, payment }, records) {
  const index = records.findIndex(({ call }) => call === 'cancel')
  const answer = records[index]?.key
  if (answer === undefined || answer === 'requested') return
  // A cancellation does not reach the child of a completed order.
  if (answer === 'already_terminal' && cancels === 'order' && shipping === 'child') return
  for (const { call } of records.slice(index).filter(isWork)) {
    // A sub-job is cancelled after its caller, and the hook waits for it.
    const isCancelled = cancels === 'parcel' ? call === 'ship' : call !== 'charge' || !payment.startsWith('sub-job')
    if (isCancelled) yield `order ${number} started '${call}' after its cancel had answered '${answer}'`
  }
}

function* faultsOfHooks({ number }, records) {
  const keys = new Map()
  for (const { call, key, hookOf } of records) {
    if (call !== 'refund' || hookOf === undefined) continue
    if ((keys.get(hookOf) ?? key) !== key) yield `order ${number} was refunded by two hooks`
    keys.set(hookOf, key)
  }
}

/** The services perform each key once. */
function* faultsOfOrder({ number, cancels }, records) {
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
  // If `onDead` only alerts, a cancellation refunds nothing, and the staff must.
  const isAlerted = records.slice(records.findLastIndex(isWork) + 1).some(({ call }) => call === 'alert')
  const isUnshippedRight = cancels === 'parcel' ? payments === 1 : cancels === 'order' && (payments === 0 || isAlerted)
  if (shipments === 0 ? !isUnshippedRight : payments !== shipments)
    yield `order ${number} ends with ${payments} payments and ${shipments} shipments`
}
