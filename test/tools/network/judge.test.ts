/** Each rule of the network suite reports its fault, and a failover's window excuses only the records inside it. */
import { expect, test } from 'vitest'
import { judge } from './random/judge.mjs'

const WINDOW = { from: 100, to: 200 }
const [INSIDE, AFTER] = [
  { from: 150, to: 160 },
  { from: 300, to: 310 },
]
const PLAIN = 120

const stored = (queue: string, id = queue, more = {}) => ({
  id,
  queue,
  type: queue,
  state: 'completed',
  createdAt: 0,
  finishedAt: 10,
  ...more,
})
const accepted = (kind: string, number: number, when = AFTER) => ({ kind, number, id: kind, producer: 'p', ...when })

const effect = (jobId: string, step: string, attempt: number, more = {}) => ({
  ...{ jobId, orderId: 'order', step, attempt, key: `${jobId} ${step}`, epoch: attempt },
  ...AFTER,
  ...more,
})

/** The records of a run without a fault, with one job of each kind. */
const cleanRun = () => ({
  accepted: [
    accepted('plain', PLAIN),
    ...['workflow', 'caller', 'booking', 'cart'].map((kind) => accepted(kind, 0)),
    accepted('order', 1),
  ],
  jobs: [
    stored('plain', 'plain', { leaseEpoch: 2 }),
    stored('workflow', 'workflow', { output: [7, 8] }),
    stored('caller', 'caller', { output: [0, 1, 2] }),
    ...['a', 'b', 'c'].map((id) => stored('child', id, { invokedBy: 'caller' })),
    stored('booking'),
    stored('cart'),
    stored('tick', 'tick', { scheduledFor: 1 }),
    stored('order', 'order', { state: 'dlq', lastFailure: { code: 'STEP_FAILED' } }),
  ],
  effects: [
    ...[1, 2].map((attempt) => effect('order', 'charge', attempt)),
    ...[1, 2].map((attempt) => effect('order', 'deliver', attempt, { epoch: 2 + attempt })),
    ...[1, 2].map((attempt) => effect('hook', 'refund', attempt)),
  ],
  sold: [{ plan: { number: 0, cancels: 'nothing' }, ...AFTER }],
  shopCalls: ['charge', 'refund', 'invoice', 'ship'].map((call) => ({ number: 0, call, key: call })),
  runs: [{ number: PLAIN, epoch: 2, ...AFTER }],
  acks: [{ number: PLAIN, epoch: 2, ...AFTER }],
  takes: [],
  reserve: [{ number: 0, epoch: 7, ...AFTER }],
  ship: [{ number: 0, epoch: 8, ...AFTER }],
  ticks: [{ number: 1, ...AFTER }],
  entities: [{ key: 'p', cart: [0], audit: [0] }],
  ledger: [{ number: 0 }],
  accounts: [{ id: 0, bookings: 1 }],
})
type Run = ReturnType<typeof cleanRun>

function brokenRules(change: (run: Run) => unknown, window: object | null = WINDOW): string[] {
  const run = cleanRun()
  change(run)
  return judge(run, window).broken.map(({ rule }) => rule)
}

test('passes a run without a fault', () => {
  expect(brokenRules(() => {})).toEqual([])
})

test.each<[string, string, (run: Run, when: typeof WINDOW) => unknown]>([
  ['a lost job', 'lost', (run, when) => run.accepted.push({ ...accepted('plain', PLAIN + 1, when), id: 'gone' })],
  ['a lost workflow', 'missing', (run, when) => run.accepted.push({ ...accepted('workflow', 1, when), id: 'gone' })],
  ['a second completion', 'twice', (run, when) => run.acks.push({ number: PLAIN, epoch: 1, ...when })],
  ['a repeated step', 'steps', (run, when) => run.ship.push({ number: 0, epoch: 9, ...when })],
  ['a repeated tick', 'ticks', (run, when) => run.ticks.push({ number: 1, ...when })],
  ['a repeated try', 'effects', (run, when) => run.effects.push(effect('order', 'charge', 2, { epoch: 5, ...when }))],
  ['a second hook job', 'hooks', (run, when) => run.effects.push(effect('other', 'refund', 1, when))],
])('excuses %s only inside the window of a failover', (_, rule, change) => {
  expect(brokenRules((run) => change(run, INSIDE))).toEqual([])
  expect(brokenRules((run) => change(run, AFTER))).toEqual([rule])
  expect(brokenRules((run) => change(run, INSIDE), null)).toEqual([rule])
})

test.each<[string, string, (run: Run) => unknown]>([
  ['an unfinished job', 'stuck', (run) => run.jobs.push(stored('child', 'd', { state: 'scheduled' }))],
  ['a job that nobody enqueued', 'twice', (run) => run.jobs.push(stored('workflow', 'extra'))],
  ['an extra sub-job', 'subjobs', (run) => run.jobs.push(stored('child', 'd', { invokedBy: 'caller' }))],
  ['a message that changed an entity twice', 'entities', (run) => run.entities[0]?.cart.push(0)],
  ['a message that was not relayed', 'entities', (run) => run.entities[0]?.audit.pop()],
  ['a second job for a tick', 'ticks', (run) => run.jobs.push(stored('tick', 'other', { scheduledFor: 1 }))],
  ['a transaction that committed twice', 'transactions', (run) => run.ledger.push({ number: 0 })],
  [
    'an order that has crashed too often',
    'orders',
    (run) => Object.assign(run.jobs.at(-1) ?? {}, { lastFailure: { code: 'CRASH_LOOP' } }),
  ],
  ['a try that ran twice under one lease', 'effects', (run) => run.effects.push(effect('hook', 'refund', 2))],
  ['a skipped try', 'effects', (run) => run.effects.shift()],
  ['a step with two keys', 'keys', (run) => Object.assign(run.effects[0] ?? {}, { key: 'other' })],
  ['two steps with one key', 'keys', (run) => run.effects.push(effect('other', 'charge', 1, { key: 'order charge' }))],
  ['a second payment', 'shop', (run) => run.shopCalls.push({ number: 0, call: 'charge', key: 'again' })],
  ['a shipment after a refund', 'shop', (run) => run.shopCalls.splice(2, 1)],
  ['a paid order that was not shipped', 'shop', (run) => run.shopCalls.pop()],
  ['a missing hook', 'hooks', (run) => run.effects.splice(-2)],
])('reports %s', (_, rule, change) => {
  expect(brokenRules(change)).toEqual([rule])
})

test('accepts an interrupted try that runs again under a new lease', () => {
  expect(brokenRules((run) => run.effects.push(effect('hook', 'refund', 2, { epoch: 3 })))).toEqual([])
})

test('does not excuse a third completion inside the window', () => {
  const repeat = (run: Run) => run.acks.push(...[0, 1].map((epoch) => ({ number: PLAIN, epoch, ...INSIDE })))
  expect(brokenRules(repeat)).toEqual(['repeated'])
})

test('does not excuse the loss of a process that could not reach the old primary', () => {
  const window = { ...WINDOW, cutOff: { pids: [7], at: 110 } }
  const loseJobOf = (pid: number) => (run: Run) =>
    run.accepted.push(Object.assign(accepted('workflow', 1, INSIDE), { id: 'gone', pid }))
  expect(brokenRules(loseJobOf(8), window)).toEqual([])
  expect(brokenRules(loseJobOf(7), window)).toEqual(['missing'])
})

/** Moves the enqueue of one kind of job into the window. */
const expose = (run: Run, kind: string) => Object.assign(run.accepted.find((each) => each.kind === kind) ?? {}, INSIDE)

test.each<[string, string, string, (run: Run) => unknown]>([
  ['a lost relay', 'cart', 'entities', (run) => run.entities[0]?.audit.pop()],
  ['a lost sub-job', 'caller', 'subjobs', (run) => run.jobs.splice(3, 1)],
  ['a cancelled sub-job', 'caller', 'stuck', (run) => Object.assign(run.jobs[3] ?? {}, { state: 'cancelled' })],
])('excuses %s only inside the window of a Cluster', (_, kind, rule, change) => {
  const changeInside = (run: Run) => [change(run), expose(run, kind)]
  expect(brokenRules(changeInside, { ...WINDOW, isSharded: true })).toEqual([])
  expect(brokenRules(change, { ...WINDOW, isSharded: true })).toEqual([rule])
  expect(brokenRules(changeInside)).toEqual([rule])
})

test('lets a caller fail inside the window, but not stay suspended', () => {
  const end = (run: Run, state: string) =>
    Object.assign(run.jobs[2] ?? {}, { state, lastFailure: { code: 'INVOKE_FAILED' } })
  expect(brokenRules((run) => [end(run, 'dlq'), expose(run, 'caller')])).toEqual([])
  expect(brokenRules((run) => end(run, 'dlq'))).toEqual(['stuck'])
  expect(brokenRules((run) => [end(run, 'scheduled'), expose(run, 'caller')])).toEqual(['stuck'])
})

test('excuses a repeated call of sub-jobs only inside the window', () => {
  const repeat = (run: Run) =>
    run.jobs.push(...['d', 'e', 'f'].map((id) => stored('child', id, { invokedBy: 'caller' })))
  expect(brokenRules((run) => [repeat(run), expose(run, 'caller')])).toEqual([])
  expect(brokenRules(repeat)).toEqual(['subjobs'])
})
