/**
 * Tests the feed with `changes: 'all'`. Every state change is written once and in order, by the process that makes it.
 */
import { defineJob, type Holdfast, handle, type JobChanges, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import { claimOne, complete, put, release, requeue, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const ALL = { feed: { changes: 'all' } } as const
const task = defineJob<string>('task', { queue: 'work' })
const ordered = defineJob<string>('ordered', { topic: 'orders', key: (input) => input })
const WELL = 'queued 0, running 1, completed 1'

/** Returns the unread states and attempt numbers of each job. */
async function ways(hf: Holdfast): Promise<Record<string, string>> {
  const jobs = hf.stream<JobChanges>('$jobs')
  // On Redis, this call collects the events that other processes have left in their queues.
  await jobs.groups()
  const events = await jobs.readNext('audit', 1_000)
  const found: Record<string, string> = {}
  for (const { key, type, value } of events) {
    const { id, queue, state, attempt, at } = value
    expect([id, state, id.startsWith(`${queue}/`), at > 0]).toEqual([key, type, true, true])
    found[id] = `${id in found ? `${found[id]}, ` : ''}${state} ${attempt}`
  }
  if (events.length > 0) await jobs.ack('audit', events)
  return found
}

export function feedMovesSuite({ capabilities, harness }: SuiteContext): void {
  // Guarantees: E7.
  for (const [where, job] of [
    ['a queue', task],
    ['a queue with limits', task],
    ['a topic', ordered],
  ] as const)
    it(`writes every state change to the feed for jobs of ${where}`, async () => {
      const hf = await harness().connect({ ...ALL, topics: { orders: { partitions: 1 } } })
      if (where === 'a queue with limits')
        await hf.setPolicy('work', { maxInFlight: 2, enqueueRate: { limit: 1_000, per: '1s' } })
      const expected: Record<string, string> = {}
      const enqueue = async (input: string, way: string, options = {}) => {
        const { id } = await hf.enqueue(job, input, options)
        expected[id] = way
        return id
      }
      const parent = await enqueue('well', WELL)
      await enqueue('once', WELL, { idempotencyKey: 'k' })
      await enqueue('once', WELL, { idempotencyKey: 'k' })
      const twice = 'queued 0, running 1, retry_wait 1, queued 1, running 2, completed 2'
      await enqueue('again', twice, { retry: retry.immediate(2) })
      await enqueue('child', `waiting 0, ${WELL}`, { after: parent })
      await enqueue('late child', `waiting 0, scheduled 0, ${WELL}`, { after: parent, delay: 1_000 })
      await enqueue('due', `scheduled 0, ${WELL}`, { delay: 1_000 })
      await hf.retryNow(await enqueue('promoted', `scheduled 0, ${WELL}`, { delay: '1h' }))
      await hf.cancel(await enqueue('cancelled', 'scheduled 0, cancelled 0', { delay: '1h' }))
      const graph = await hf.enqueueMany([
        { job, input: 'first', as: 'first' },
        { job, input: 'second', options: { after: ['first'] } },
      ])
      for (const [index, { id }] of graph.entries()) expected[id] = index === 0 ? WELL : `waiting 0, ${WELL}`
      const handler = handle(job, (input, { attempt }) => {
        if (input === 'again' && attempt === 1) throw new Error('once')
      })
      await eventually(async (see) => {
        await harness().advance(1_000)
        await hf.runUntilEmpty({ handlers: [handler] })
        return see((await hf.stats()).counts.completed) === 9
      }, 'the end of all')
      expect(await ways(hf)).toEqual(expected)
    })

  it('reports only the jobs behind the head of a sequence as waiting', async () => {
    const hf = await harness().connect(ALL)
    const job = defineJob<string>('task')
    const [head, next] = [
      await hf.enqueue(job, 'head', { sequence: 'k' }),
      await hf.enqueue(job, 'next', { sequence: 'k' }),
    ]
    await hf.runUntilEmpty({ handlers: [handle(job, () => {})] })
    expect(await ways(hf)).toEqual({ [head.id]: WELL, [next.id]: `waiting 0, ${WELL}` })
  })

  it('writes promotions, releases and reaped leases to the feed, but not resent requests', async () => {
    const [hf, raw] = [await harness().connect(ALL), await harness().raw()]
    const sent = await put(raw, { delayMs: 1_000 })
    await raw.call('job.enqueue', { jobs: [sent], resend: true })
    await harness().advance(1_001)
    await hf.maintain()
    const first = release(await claimOne(raw))
    await sendAck(raw, first)
    await sendAck(raw, first)
    const crashed = await claimOne(raw, { leaseMs: 1_000 })
    await harness().advance(1_001)
    await raw.call('lease.reap', { decisions: [requeue(crashed)], limit: 10 })
    await sendAck(raw, complete(await claimOne(raw)))
    const way = 'scheduled 0, queued 0, running 1, queued 0, running 1, queued 1, running 2, completed 2'
    expect(await ways(hf)).toEqual({ [sent.id]: way })
  })

  if (capabilities.transactionalEnqueue)
    it('writes a job to the feed only if its transaction commits', async () => {
      const hf = await harness().connect(ALL)
      const { transact } = harness().store
      if (transact === undefined) throw new Error('the runner of this store opens no transactions')
      const undone = transact(async (transaction) => {
        await hf.enqueueTx(transaction, task, 'undone')
        throw new Error('undone')
      })
      await expect(undone).rejects.toThrow('undone')
      let id = ''
      await transact(async (transaction) => {
        id = (await hf.enqueueTx(transaction, task, 'done')).id
      })
      expect(await ways(hf)).toEqual({ [id]: 'queued 0' })
    })

  it('writes to the feed when a job suspends for a signal and resumes', async () => {
    const hf = await harness().connect(ALL)
    const handlers = [handle(task, async (_input, ctx) => void (await ctx.waitFor('go', { timeout: '1h' })))]
    const { id } = await hf.enqueue(task, 'x')
    await hf.runUntilEmpty({ handlers })
    await hf.signal(id, 'other')
    await hf.signal(id, 'go')
    await hf.runUntilEmpty({ handlers })
    expect(await ways(hf)).toEqual({ [id]: `queued 0, running 1, scheduled 0, ${WELL}` })
  })

  it("writes all changes from every client until the feed is set to 'ends' or disabled", async () => {
    const other = await harness().connect()
    for (const [feed, way] of [
      [true, 'completed 1'],
      [ALL.feed, WELL],
      [true, WELL],
      [{ changes: 'ends' }, 'completed 1'],
      [ALL.feed, WELL],
      [false, undefined],
      [true, 'completed 1'],
    ] as const) {
      const hf = await harness().connect({ feed })
      const { id } = await other.enqueue(task, 'x')
      await other.runUntilEmpty({ handlers: [handle(task, () => {})] })
      expect((await ways(hf))[id], JSON.stringify(feed)).toBe(way)
      await hf.close()
    }
  })
}
