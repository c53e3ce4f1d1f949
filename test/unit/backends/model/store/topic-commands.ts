/** Generated topic commands. They do nothing on stores without topics. */

import type { Ack, Claim } from '#dist/src/backends/protocol/index.js'
import { isTerminal, type JobDefinition } from '#dist/src/core/job.js'
import { fc } from '../../../../support/fast-check.ts'
import type { Pair } from './store-pair.ts'

type Command = (pair: Pair) => Promise<void>

/** The name of the topic. */
export const TOPIC = 't'
const PARTITIONS = 3

const registered = new WeakSet<Pair>()

const whereThereAreTopics =
  (command: Command): Command =>
  async (pair) => {
    if (!pair.hasTopics) return
    const register = { topic: TOPIC, partitions: PARTITIONS, kind: 'register' } as const
    if (!registered.has(pair)) await pair.send('topic.describe', { changes: [register], backlogs: [] })
    registered.add(pair)
    await command(pair)
  }

const entry = fc.record({
  queue: fc.constantFrom(TOPIC, TOPIC, TOPIC, TOPIC, TOPIC, 'a'),
  keyHash: fc.constantFrom(0, 1, 2, 3, 4, 5, 4_294_967_295, undefined),
  delayMs: fc.constantFrom(0, 0, 0, 50),
  deadlineIn: fc.constantFrom(null, null, null, 60),
  idempotencyKey: fc.constantFrom(null, null, null, 'k1'),
  concurrencyKey: fc.constantFrom(null, null, 'tenant'),
  replayed: fc.nat(40),
})

/** Enqueues topic jobs. Some have the wrong partition, and some replay a finished job. */
const enqueueWith = (plain: Omit<JobDefinition, 'id' | 'queue' | 'runAt' | 'deadlineAt'>) =>
  fc.array(entry, { minLength: 2, maxLength: 6 }).map((entries) =>
    whereThereAreTopics(async (pair) => {
      const placed = pair.ids.filter((id) => id.startsWith(`${TOPIC}/`))
      const { states } = await pair.send('job.states', { ids: placed })
      const over = placed.filter((_, index) => states[index] === null || isTerminal(states[index] ?? 'completed'))
      const jobs = entries.map(({ queue, keyHash, deadlineIn, replayed, ...rest }): JobDefinition => {
        const id = `${queue}/${pair.ids.length}`
        pair.ids.push(id)
        const deadlineAt = deadlineIn === null ? null : pair.clock.now() + deadlineIn
        const replayOf = over[replayed] ?? null
        return {
          ...plain,
          ...rest,
          id,
          queue,
          runAt: null,
          deadlineAt,
          replayOf,
          ...(keyHash !== undefined && { keyHash }),
        }
      })
      await pair.enqueueReplays(jobs)
    }),
  )

const claimWith = (ack: fc.Arbitrary<(pair: Pair) => Ack | null>) =>
  fc
    .record({
      acks: fc.array(ack, { maxLength: 3 }),
      queues: fc.constantFrom([TOPIC], [TOPIC], ['a', TOPIC]),
      partitions: fc.constantFrom([0, 1, 2, 3], [0, 1, 2, 3], [0], [1, 2]),
      limit: fc.constantFrom(1, 2, 10),
      leaseMs: fc.constantFrom(20, 1_000),
    })
    .map(({ acks: makers, partitions, ...wish }) =>
      whereThereAreTopics(async (pair) => {
        pair.claims += 1
        const nonce = `n${pair.claims}`
        const claim: Claim = {
          ...wish,
          workerId: 'w1',
          nonce,
          deadRetentionMs: 100,
          partitions: { [TOPIC]: partitions },
        }
        const acks = makers.flatMap((make) => make(pair) ?? [])
        const { claimResults } = await pair.send('job.ackAndClaim', { acks, claims: [claim], resend: false })
        for (const { id, token } of claimResults.flatMap(({ jobs }) => jobs)) pair.leases.push({ id, token })
        await pair.send('topic.describe', { changes: [], backlogs: null })
      }),
    )

const limits = fc.constantFrom(
  { maxInFlight: 1 },
  { maxPerKey: 1 },
  { rate: { limit: 3, perMs: 100, burst: 2 } },
  { enqueueRate: { limit: 4, perMs: 200, burst: 4 } },
  { paused: true },
  { paused: false, maxInFlight: null, maxPerKey: null, rate: null, enqueueRate: null },
)
const policy = limits.map((change) =>
  whereThereAreTopics(async (pair) => {
    await pair.send('queue.policy', { changes: [{ queue: TOPIC, ...change }], usage: [TOPIC] })
  }),
)

const repartition = fc.integer({ min: 1, max: 4 }).map((partitions) =>
  whereThereAreTopics(async (pair) => {
    await pair.send('topic.describe', {
      changes: [{ topic: TOPIC, partitions, kind: 'repartition' }],
      backlogs: [TOPIC],
    })
  }),
)

/** With their weights, for `fc.oneof`. */
export const topicCommands = (
  plain: Omit<JobDefinition, 'id' | 'queue' | 'runAt' | 'deadlineAt'>,
  ack: fc.Arbitrary<(pair: Pair) => Ack | null>,
) => [
  { weight: 2, arbitrary: enqueueWith(plain) },
  { weight: 4, arbitrary: claimWith(ack) },
  { weight: 1, arbitrary: fc.oneof(policy, repartition) },
]
