/** Store commands for unique and debounced jobs, and for edits. Few keys are used, so that most enqueues collide. */
import fc from 'fast-check'
import type { Deduplication, JobDefinition } from '#dist/src/core/job.js'
import { definition } from '../support/protocol.ts'
import type { Pair } from './store-pair.ts'

type Command = (pair: Pair) => Promise<void>

const KEYS = ['k', 'ü']
const key = fc.constantFrom('k', ...KEYS)
const debounce = fc.record({
  kind: fc.constant('debounce' as const),
  key,
  waitMs: fc.constantFrom(0, 0, 50),
  maxWaitMs: fc.constantFrom(null, 80),
  sender: fc.constantFrom('sender01', 'sender02'),
})
const deduplication: fc.Arbitrary<Deduplication> = fc.oneof(
  { weight: 5, arbitrary: debounce },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('unique' as const), key }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('throttle' as const), key, forMs: fc.constantFrom(50, 500) }) },
)

const job = fc.record({
  deduplication,
  priority: fc.constantFrom(0, 0, 1),
  concurrencyKey: fc.constantFrom(null, null, 'tenant'),
  metadata: fc.constantFrom(null, { tenant: 'ä' }),
  maxAttempts: fc.constantFrom(7, 4),
  deadlineIn: fc.constantFrom(null, null, null, null, 60, 600),
})

/** The last request of each pair, for resends. */
const sent = new WeakMap<Pair, readonly JobDefinition[]>()

const enqueue = fc.array(job, { minLength: 1, maxLength: 3 }).map(
  (items): Command =>
    async (pair) => {
      const jobs = items.map(({ deadlineIn, ...fields }) => {
        // The ids of one sender must increase.
        const id = `a/D${String(pair.ids.length).padStart(4, '0')}`
        pair.ids.push(id)
        const deadlineAt = deadlineIn === null ? null : pair.clock.now() + deadlineIn
        return definition({ ...fields, id, queue: 'a', type: 'send', payload: JSON.stringify(id), deadlineAt })
      })
      sent.set(pair, jobs)
      await pair.send('job.enqueue', { jobs, resend: false })
    },
)

const resend = fc.constant<Command>(async (pair) => {
  const jobs = sent.get(pair)
  if (jobs !== undefined) await pair.send('job.enqueue', { jobs, resend: true })
})

const edit = fc
  .tuple(
    fc.nat(5),
    fc.record(
      {
        payload: fc.constantFrom('"edited"', ''),
        priority: fc.constantFrom(-1, 0, 1),
        metadata: fc.constantFrom(null, { edited: true }),
        delayMs: fc.constantFrom(0, 50),
      },
      { requiredKeys: ['payload'] },
    ),
  )
  .map(
    ([back, changes]): Command =>
      async (pair) => {
        await pair.send('job.edit', { ...changes, id: pair.ids.at(-1 - back) ?? 'a/none' })
      },
  )

const holders = fc.constant<Command>(async (pair) => {
  for (const key of KEYS) await pair.send('job.keyHolders', { queue: 'a', type: 'send', key })
})

export const DEDUPLICATION_COMMANDS = [
  { weight: 8, arbitrary: enqueue },
  { weight: 1, arbitrary: resend },
  { weight: 2, arbitrary: edit },
  { weight: 3, arbitrary: holders },
]
