/** A unique job that is enqueued while the owner of its key is being cancelled runs afterwards. */
import { defineJob, type EnqueueOptions, type Holdfast, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { originOf } from '#dist/src/core/origin.js'
import { HOUR } from '../../support/deduplication.ts'
import { retryUntil } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const sync = defineJob<string, string>('sync', { unique: () => 'k' })

export function cancelledOwnerSuite({ harness, capabilities }: SuiteContext): void {
  /** The old handler ignores its cancellation until `stop` is called. */
  async function cancelRunning(options: EnqueueOptions = {}, partitions = 1) {
    const hf = await harness().connect({ topics: { ordered: { partitions } } })
    const calls: string[] = []
    let stop = (): void => undefined
    const stopped = new Promise<void>((resolve) => (stop = resolve))
    const handler = handle(sync, async (input, { signal }) => {
      calls.push(input)
      if (input === 'old') await stopped.then(() => calls.push('stopped'))
      signal.throwIfAborted()
      return input
    })
    await harness().worker(hf, { handlers: [handler], queues: ['default', 'ordered'], concurrency: 2, killGrace: '1m' })
    const old = await hf.enqueue(sync, 'old', options)
    await retryUntil(() => calls.length > 0, 'the old job')
    expect(await hf.cancel(old.id)).toBe('requested')
    return { hf, old, calls, stop }
  }

  it.each<EnqueueOptions>([
    {},
    { priority: 3, concurrencyKey: 'c' },
    { sequence: 's' },
    { topic: 'ordered', key: 'a' },
  ])('runs one new job after the cancelled one has stopped, with %j', async (options) => {
    const { hf, calls, stop } = await cancelRunning(options)
    const [next, twin] = await hf.enqueueMany(['new', 'twin'].map((input) => ({ job: sync, input, options })))
    const later = await hf.enqueue(sync, 'later', options)
    expect([next?.deduplicated, twin?.id, later.id]).toEqual([false, next?.id, next?.id])
    stop()
    await later.result()
    expect(calls).toEqual(['old', 'stopped', 'new'])
    expect((await hf.enqueue(sync, 'again', options)).deduplicated).toBe(false)
  })

  /** Resolves once a worker has claimed the job and has either suspended or run it. */
  const claimed = (hf: Holdfast, id: string) =>
    retryUntil(async (see) => ['scheduled', 'completed'].includes(see((await hf.get(id))?.state) ?? ''), 'a claim')

  // Guarantees: U1, U4.
  it.each<[string, EnqueueOptions, EnqueueOptions | null]>([
    ['a parent that finishes', {}, null],
    ['another sequence', { sequence: 's' }, { sequence: 't' }],
    ['another partition', { topic: 'ordered', key: 'a' }, { topic: 'ordered', key: 'b' }],
  ])('makes a new job with %s wait for the cancelled one', async (_name, ofOld, ofNew) => {
    const { hf, calls, stop } = await cancelRunning(ofOld, 16)
    const parent = await hf.enqueue(defineJob('parent'), null, { delay: HOUR })
    const options = ofNew ?? { after: [parent.id], onParentFailure: 'run' }
    const next = await hf.enqueue(sync, 'new', { ...options, metadata: { by: 'me' } })
    await hf.cancel(parent.id)
    await claimed(hf, next.id)
    expect(calls).toEqual(['old'])
    stop()
    await next.result()
    expect(calls).toEqual(['old', 'stopped', 'new'])
    expect(await hf.get(next.id)).toMatchObject({ attempts: 1 })
    expect((await hf.get(next.id))?.metadata).toEqual({ by: 'me' })
  })

  // Guarantees: U4.
  it.each<EnqueueOptions>([{}, { sequence: 's' }, { unique: null, debounce: { key: 'k', wait: 0 } }])(
    'still waits for the cancelled job after its replacement was cancelled too, with %j',
    async (options) => {
      const { hf, old, calls, stop } = await cancelRunning()
      const second = await hf.enqueue(sync, 'second', { sequence: 't', delay: HOUR })
      await hf.cancel(second.id)
      expect(await hf.findByKey(sync, 'k')).toMatchObject([{ id: old.id }])
      const third = await hf.enqueue(sync, 'third', options)
      if (options.sequence === undefined) expect(await hf.get(third.id)).toMatchObject({ followUpOf: old.id })
      else await claimed(hf, third.id)
      stop()
      await third.result()
      expect(calls).toEqual(['old', 'stopped', 'third'])
      expect(await hf.findByKey(sync, 'k')).toEqual([])
    },
  )

  it('names the cancelled job in the explanation of its suspended replacement', async () => {
    const { hf, old, stop } = await cancelRunning()
    const next = await hf.enqueue(sync, 'new', { sequence: 's' })
    await expectEventually(async () => (await hf.explain(next.id))?.blockers).toContainEqual(
      expect.objectContaining({ kind: 'follow_up', jobId: old.id, key: 'k', state: 'running' }),
    )
    stop()
    expect(await next.result()).toBe('new')
  })

  it('does not pass the replaced jobs on to a replay', async () => {
    const { hf, old, stop } = await cancelRunning()
    const next = await hf.enqueue(sync, 'new', { sequence: 's', metadata: { by: 'me' } })
    stop()
    await next.result()
    const replay = await hf.replay(next.id)
    const { jobs } = await (await harness().raw()).call('job.get', { ids: [next.id, replay.id] })
    expect(jobs.map((job) => originOf(job?.metadata ?? null)?.replaces)).toEqual([[old.id], undefined])
    expect((await hf.get(replay.id))?.metadata).toEqual({ by: 'me' })
  })

  it('keeps the delay and the key of the new job', async () => {
    const { hf, old, stop } = await cancelRunning()
    const { id } = await hf.enqueue(sync, 'new', { delay: HOUR })
    expect(await hf.get(id)).toMatchObject({ state: 'waiting', followUpOf: old.id })
    stop()
    await retryUntil(async (see) => see((await hf.get(id))?.state) === 'scheduled', 'the release')
    expect((await hf.enqueue(sync, 'later')).id).toBe(id)
  })

  it('lets a new job with a parent wait for that parent', async () => {
    const { hf, old, stop } = await cancelRunning()
    const parent = await hf.enqueue(sync, 'parent', { unique: null, delay: HOUR })
    const next = await hf.enqueue(sync, 'new', { after: [parent.id] })
    stop()
    await expect(old.result()).rejects.toThrow()
    expect(await hf.findByKey(sync, 'k')).toMatchObject([{ id: next.id, state: 'waiting' }])
    await hf.retryNow(parent.id)
    expect(await next.result()).toBe('new')
  })

  it('lets a debounced job replace the new job', async () => {
    const { hf, stop } = await cancelRunning()
    const next = await hf.enqueue(sync, 'new')
    await hf.enqueue(sync, 'newer', { unique: null, debounce: { key: 'k', wait: 0 } })
    stop()
    expect(await next.result()).toBe('newer')
  })

  if (capabilities.transactionalEnqueue)
    it('runs a new job from a transaction', async () => {
      const { hf, calls, stop } = await cancelRunning()
      await harness().store.transact?.((tx) => hf.enqueueTx(tx, sync, 'new'))
      stop()
      await retryUntil(() => calls.includes('new'), 'the new job')
      expect(calls).toEqual(['old', 'stopped', 'new'])
    })
}
