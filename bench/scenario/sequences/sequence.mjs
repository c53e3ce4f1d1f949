// One worker drains a backlog that is spread over 1,000 sequence keys. The same run drains plain jobs, and the messages
// of 1,000 entities that count them.
import { defineEntity, handle, handleEntity } from '../../holdfast.mjs'
import { defaults as processDefaults, run as runPlain } from '../process.mjs'
import { costs, inputs, noop, open, prove, timed } from '../shared.mjs'

export const unit = { name: 'jobs/s', higherIsBetter: true }
export const defaults = processDefaults
export const extra = {
  ...costs,
  percentOfPlain: { name: '% of the plain throughput', higherIsBetter: true },
  entity: { name: 'entity messages/s', higherIsBetter: true },
  entityPercent: { name: '% of the plain throughput for entity messages', higherIsBetter: true },
}

const KEYS = 1_000
export const keyOf = ({ index }) => `key-${index % KEYS}`

const counter = defineEntity('counter', { initial: () => ({ count: 0 }) })

async function drain(options, send, handler) {
  const { jobs, payloadBytes, concurrency, server } = options
  // A side must not inherit the dead rows of the previous one.
  await server?.clear()
  const hf = await open(options)
  for (let from = 0; from < jobs; from += KEYS)
    await Promise.all(inputs(from, Math.min(KEYS, jobs - from), payloadBytes).map((input) => send(hf, input)))
  await server?.analyze?.()
  const result = await timed(options, () => hf.runUntilEmpty({ handlers: [handler], concurrency }))
  await hf.close()
  return result
}

export async function run(options) {
  const plain = await runPlain(options)
  let inOrder = 0
  const check = ({ index }, earlierJobs) => {
    if (Math.floor(index / KEYS) === earlierJobs) inOrder += 1
  }
  const counts = new Array(KEYS).fill(0)
  const sequenced = await drain(
    options,
    (hf, input) => hf.enqueue(noop, input, { sequence: keyOf(input) }),
    handle(noop, async (input) => check(input, counts[input.index % KEYS]++)),
  )
  const { value: entity } = await drain(
    options,
    (hf, input) => hf.entity(counter, keyOf(input)).send('add', input),
    handleEntity(counter, { add: async (input, ctx) => check(input, ctx.state.count++) }),
  )
  prove('sequence', inOrder, 2 * options.jobs)
  const percentOf = (rate) => (100 * rate) / plain.value
  const figures = { percentOfPlain: percentOf(sequenced.value), entity, entityPercent: percentOf(entity) }
  return { value: sequenced.value, extra: { ...sequenced.extra, ...figures } }
}
