/** Generated stream commands: publish, read, prune and consumer group changes. */

import type { GroupChange, NewEvent, Request } from '#dist/src/backends/protocol/index.js'
import { fc } from '../../../../support/fast-check.ts'
import type { Pair } from './store-pair.ts'

type Command = (pair: Pair) => Promise<void>

const PARTITIONS = 2

/** The requests sent to a pair so far. */
interface Past {
  readonly published: Request<'stream.publish'>[]
  /** The epochs of each group and partition, oldest first. */
  readonly epochs: Map<string, number[]>
  publishedAt: number
  /** The clock never went back between events, so that their times rise with their offsets. */
  isSteady: boolean
}

const pasts = new WeakMap<Pair, Past>()

async function pastOf(pair: Pair): Promise<Past> {
  const known = pasts.get(pair)
  if (known !== undefined) return known
  const past = { published: [], epochs: new Map(), publishedAt: 0, isSteady: true }
  pasts.set(pair, past)
  await pair.send('stream.describe', { changes: [{ stream: 's', partitions: PARTITIONS, keep: null }], names: ['s'] })
  return past
}

/** Only some runs create `u`. */
const stream = fc.constantFrom('s', 's', 's', 'u')
/** The last partition is out of range. */
const partition = fc.constantFrom(0, 0, 0, 1, 1, PARTITIONS)
const offset = fc.nat(20)

const event: fc.Arbitrary<NewEvent> = fc.record(
  {
    partition: fc.constantFrom(0, 0, 0, 0, 1, 1, 1, 1, 1, PARTITIONS),
    type: fc.constantFrom('made', 'ü b'),
    key: fc.constantFrom(null, 'k', 'ü\nb'),
    // Reads are limited in bytes, which the memory store approximates by characters.
    payload: fc.constantFrom<(string | Uint8Array)[]>('', '{"n":1}', new Uint8Array([0, 255, 7])),
    trace: fc.constantFrom('{"traceparent":"a"}', '{"baggage":"ü"}'),
  },
  { requiredKeys: ['partition', 'type', 'key', 'payload'] },
)

const publish = fc.record({ stream, events: fc.array(event, { minLength: 1, maxLength: 5 }), again: fc.nat(12) }).map(
  ({ again, ...request }): Command =>
    async (pair) => {
      const past = await pastOf(pair)
      const before = past.published.at(-1 - again)
      if (again < 3 && before !== undefined)
        return void (await pair.send('stream.publish', { ...before, resend: true }))
      const now = pair.clock.now()
      past.isSteady &&= now >= past.publishedAt
      past.publishedAt = now
      const sent = { ...request, nonce: `n${past.published.length}`, resend: false }
      past.published.push(sent)
      await pair.send('stream.publish', sent)
    },
)

const read = fc
  .record({ stream, partition, after: offset, limit: fc.constantFrom(1, 5, 100), bytes: fc.constantFrom(0, 1, 20) })
  .map(
    ({ bytes, ...wanted }): Command =>
      async (pair) => {
        await pastOf(pair)
        await pair.send('stream.read', { reads: [bytes === 0 ? wanted : { ...wanted, bytes }] })
      },
  )

const prune = fc
  .record({
    through: fc.constantFrom(null, [3, 5], [12, 9]),
    olderThanMs: fc.constantFrom(null, 30, 100),
    events: fc.constantFrom(null, 2, 10),
    force: fc.boolean(),
    limit: fc.constantFrom(1, 4, 1_000),
  })
  .map(
    ({ olderThanMs, ...wish }): Command =>
      async (pair) => {
        const { isSteady } = await pastOf(pair)
        await pair.send('stream.prune', { stream: 's', ...wish, olderThanMs: isSteady ? olderThanMs : null })
      },
  )

const from = fc.constantFrom('start' as const, 'end' as const)
/** An index into the issued epochs, newest first, or null for none. */
const epoch = fc.constantFrom(null, 0, 0, 1)
const change = fc.oneof(
  fc.record({ kind: fc.constant('join' as const), from }),
  fc.record({ kind: fc.constant('drop' as const) }),
  ...Array.from({ length: 2 }, () =>
    fc.record({
      ...{ kind: fc.constant('hold' as const), partition, holder: fc.constantFrom('a', 'b'), epoch, from },
      leaseMs: fc.constantFrom(20, 1_000),
    }),
  ),
  fc.record({ kind: fc.constant('free' as const), partition, epoch: fc.constantFrom(0, 1) }),
  fc.record({
    kind: fc.constant('record' as const),
    partition,
    epoch: fc.constantFrom(0, 0, 1),
    text: fc.constantFrom(null, '{}', '1 ü'),
  }),
  ...Array.from({ length: 3 }, () => fc.record({ kind: fc.constant('ack' as const), partition, offset, epoch })),
  fc.record({ kind: fc.constant('seek' as const), partition, offset: fc.oneof(offset, from) }),
)

const group = fc
  .record({ stream, group: fc.constantFrom('g', 'h ü'), changes: fc.array(change, { maxLength: 3 }) })
  .map(
    ({ changes, ...whose }): Command =>
      async (pair) => {
        const { epochs } = await pastOf(pair)
        const placeOf = (index: number): string => `${whose.stream} ${whose.group} ${index}`
        const named = changes.map((one): GroupChange => {
          if (!('epoch' in one) || one.epoch === null) return one as GroupChange
          return { ...one, epoch: epochs.get(placeOf(one.partition))?.at(-1 - one.epoch) ?? 1 } as GroupChange
        })
        const { positions } = await pair.send('stream.group', { ...whose, changes: named })
        for (const [index, position] of positions.entries()) {
          const given = epochs.get(placeOf(index)) ?? []
          if (given.at(-1) !== position.epoch) epochs.set(placeOf(index), [...given, position.epoch])
        }
      },
  )

const keep = fc.constantFrom(null, { ageMs: 1_000, events: null }, { ageMs: null, events: 5 })
const look = fc.record({ made: fc.constantFrom(null, 's', 'u'), partitions: fc.constantFrom(null, 1, 2), keep }).map(
  ({ made, ...how }): Command =>
    async (pair) => {
      await pastOf(pair)
      await pair.send('stream.describe', { changes: made === null ? [] : [{ stream: made, ...how }], names: null })
    },
)

/** With their weights, for `fc.oneof`. */
export const STREAM_COMMANDS = [
  { weight: 3, arbitrary: publish },
  { weight: 1, arbitrary: read },
  { weight: 1, arbitrary: prune },
  { weight: 4, arbitrary: group },
  { weight: 1, arbitrary: look },
]
