/** A replay in a topic never ends up ahead of a job that it waits for, which would block the partition forever. */
import { defineJob, type EnqueueOptions, type Holdfast, handle, type JobId } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { hashOfKey } from '#dist/src/partitions/partition.js'
import { eventually } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { claim, complete, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { captureWarnings } from '../../support/warnings.ts'

const topics = { orders: { partitions: 2 } }
const step = defineJob<string>('step', { topic: 'orders', key: () => keyWith(0) })
const unique = { key: 'child' }

/** Returns a key whose hash is `remainder` modulo 12, which fixes its partition for 2, 3, 4 and 6 partitions. */
function keyWith(remainder: number): string {
  for (let index = 0; ; index += 1) if (hashOfKey(`k${index}`) % 12 === remainder) return `k${index}`
}

const put = async (hf: Holdfast, name: string, options: EnqueueOptions = {}): Promise<JobId> =>
  (await hf.enqueue(step, name, options)).id

/** Enqueues a chain, and cancels it by cancelling its first job. */
async function cancelledChain(hf: Holdfast, chain: Readonly<Record<string, EnqueueOptions>>): Promise<JobId[]> {
  const ids: JobId[] = []
  for (const [name, options] of Object.entries(chain))
    ids.push(await put(hf, name, { ...options, after: ids.slice(-1) }))
  await hf.cancel(ids[0] ?? '')
  await hf.runUntilEmpty({ handlers: [handle(defineJob('unused'), () => {})] })
  for (const id of ids) expect((await hf.get(id))?.state).toBe('cancelled')
  return ids
}

/** Runs all runnable jobs and returns their names in start order. */
async function starts(hf: Holdfast): Promise<readonly string[]> {
  const started: string[] = []
  await hf.runUntilEmpty({ handlers: [handle(step, (name) => void started.push(name))] })
  return started
}

export function topicReplaySuite({ harness }: SuiteContext): void {
  /** Returns a client that runs `interrupt` once, after it has read the jobs and before it stores their replays. */
  function interruptedClient(interrupt: (backend: Backend) => Promise<void>): Promise<Holdfast> {
    const pending = [interrupt]
    const wrap = (backend: Backend): Backend =>
      over(backend, {
        call: async (type, request) => {
          if (type === 'job.enqueue') await pending.pop()?.(backend)
          return backend.call(type, request)
        },
      })
    return harness().connect({ wrap })
  }

  const deletingClient = (ids: readonly JobId[]): Promise<Holdfast> =>
    interruptedClient(async (backend) => {
      if (ids.length === 0) return
      const { outcomes } = await backend.call('job.remove', { ids })
      expect(outcomes).toEqual(ids.map(() => 'removed'))
    })

  describe('replay in a topic', () => {
    const CHAIN = ['parent', 'child', 'grandchild']

    for (const deleted of [[0], [1], [2], [0, 1], [0, 2], [1, 2], [0, 1, 2]])
      it(`keeps the order if the call overlaps the deletion of: ${deleted.map((index) => CHAIN[index]).join(', ')}`, async () => {
        const hf = await harness().connect({ topics })
        await put(hf, 'earlier')
        const ids = await cancelledChain(hf, { parent: {}, child: {}, grandchild: {} })
        await put(hf, 'later')
        const client = await deletingClient(deleted.map((index) => ids[index] ?? ''))
        await client.replay(ids[0] ?? '', { children: true })
        expect(await starts(hf)).toEqual(['earlier', ...CHAIN, 'later'])
      })

    it('puts a new child behind a replay whose source was the newest job and has been deleted', async () => {
      const hf = await harness().connect({ topics })
      const ids = await cancelledChain(hf, { first: {}, second: {}, third: {}, fourth: {} })
      const client = await deletingClient(ids)
      const replay = await client.replay(ids[3] ?? '', { allowMissingParents: true })
      await put(hf, 'child', { after: replay.id })
      expect(await starts(hf)).toEqual(['fourth', 'child'])
    })

    for (const deleted of [[], [0], [1]])
      it(`runs a graph that spans partitions during a repartition, deleting: ${CHAIN[deleted[0] ?? -1] ?? 'nothing'}`, async () => {
        const hf = await harness().connect({ topics })
        const key = keyWith(1)
        const ids = await cancelledChain(hf, { parent: {}, child: { key } })
        await put(hf, 'old', { key })
        await hf.repartition('orders', 3)
        await put(hf, 'new', { key })
        await put(hf, 'after new', { key })
        const client = await deletingClient(deleted.map((index) => ids[index] ?? ''))
        await client.replay(ids[0] ?? '', { children: true })
        expect(await starts(hf)).toEqual(['parent', 'child', 'old', 'new', 'after new'])
      })

    it('releases a child in an old partition that waits for the replay of its parent', async () => {
      const hf = await harness().connect({ topics })
      const parent = await put(hf, 'parent')
      await put(hf, 'child', { key: keyWith(1), after: parent, onParentFailure: 'wait' })
      await hf.cancel(parent)
      await hf.repartition('orders', 3)
      await hf.replay(parent)
      expect(await starts(hf)).toEqual(['parent', 'child'])
    })

    it('does not start next to a running job of its key while other old partitions drain', async () => {
      const hf = await harness().connect({ topics })
      const raw = await harness().raw()
      const source = await put(hf, 'source')
      await put(hf, 'old', { key: keyWith(1), delay: '1h' })
      await hf.cancel(source)
      await hf.repartition('orders', 4)
      await put(hf, 'new')
      const heads = { queues: ['orders'], partitions: { orders: [0, 1, 2, 3] }, limit: 10 }
      const running = await claim(raw, heads)
      expect(running).toHaveLength(1)
      await hf.replay(source)
      expect(await claim(raw, heads)).toEqual([])
      for (const job of running) await sendAck(raw, complete(job))
      expect(await starts(hf)).toEqual(['source'])
    })

    it("puts descendants behind the job that holds their parent's unique key", async () => {
      const hf = await harness().connect({ topics })
      const [parent = ''] = await cancelledChain(hf, { parent: {}, child: { unique }, grandchild: {}, last: {} })
      await put(hf, 'holder', { unique })
      await hf.replay(parent, { children: true })
      expect(await starts(hf)).toEqual(['parent', 'holder', 'grandchild', 'last'])
    })

    it("keeps the position of a descendant if its parent's own replay holds the unique key", async () => {
      const hf = await harness().connect({ topics })
      const chain = { parent: {}, child: { unique: { key: 'child' } }, grandchild: {} }
      const [parent = '', child = ''] = await cancelledChain(hf, chain)
      await put(hf, 'later')
      await hf.replay(child)
      await hf.replay(parent, { children: true })
      expect(await starts(hf)).toEqual([...CHAIN, 'later'])
    })

    /** Leaves the replay of `moved` at the end of the partition, and no replay of `last`. */
    async function movedParent(
      hf: Holdfast,
      lastOptions: EnqueueOptions = {},
    ): Promise<Record<'root' | 'moved' | 'last' | 'movedReplay', JobId>> {
      const chain = { root: {}, held: { unique }, moved: { unique: 'moved' }, last: lastOptions }
      const [root = '', , moved = '', last = ''] = await cancelledChain(hf, chain)
      await put(hf, 'holder', { unique })
      await hf.replay(root, { children: true, once: true })
      const replays = new Map((await hf.list({ state: 'waiting' })).jobs.map(({ id, replayOf }) => [replayOf, id]))
      await hf.remove(replays.get(last) ?? '')
      return { root, moved, last, movedReplay: replays.get(moved) ?? '' }
    }

    for (const from of ['root', 'moved'] as const)
      it(`puts a descendant behind a parent that an earlier call moved to the end, replaying: ${from}`, async () => {
        const hf = await harness().connect({ topics })
        const ids = await movedParent(hf)
        await hf.replay(ids[from], { children: true, once: from === 'root' })
        expect(await starts(hf)).toEqual(['root', 'holder', 'moved', 'last'])
      })

    it('revives neither a moved parent whose replay was cancelled, nor its descendant', async () => {
      const hf = await harness().connect({ topics })
      const { root, movedReplay } = await movedParent(hf)
      await hf.cancel(movedReplay)
      await hf.replay(root, { children: true, once: true })
      expect(await starts(hf)).toEqual(['root', 'holder'])
    })

    for (const [elsewhere, lastKey] of [
      ['the waiting job', 0],
      ['the descendant and the waiting job', 1],
    ] as const)
      it(`replays the descendant of a moved parent, with ${elsewhere} in another partition`, async () => {
        const hf = await harness().connect({ topics })
        const { root, last } = await movedParent(hf, { key: keyWith(lastKey) })
        await put(hf, 'waiter', { key: keyWith(1), after: last, onParentFailure: 'wait' })
        await hf.replay(root, { children: true, once: true })
        expect(await starts(hf)).toEqual(['root', 'holder', 'moved', 'last', 'waiter'])
      })

    it('rejects if a descendant would follow a moved parent behind a job that waits for it', async () => {
      const hf = await harness().connect({ topics })
      const { root, last } = await movedParent(hf)
      const waitingJobId = await put(hf, 'waiter', { after: last, onParentFailure: 'wait' })
      const options = { children: true, once: true }
      await expect(hf.replay(root, options)).rejects.toMatchObject({
        code: 'INVALID_STATE',
        message: expect.stringContaining(`Cancel ${waitingJobId}`),
        details: { jobId: last, waitingJobId },
      })
      await hf.cancel(waitingJobId)
      await hf.replay(root, options)
      expect(await starts(hf)).toEqual(['root', 'holder', 'moved', 'last'])
    })
  })

  describe('replay that a topic job waits for, while another job holds the unique key', () => {
    const rejection = (jobId: JobId, holderId: JobId, waitingJobId: JobId): object => ({
      code: 'INVALID_STATE',
      message: expect.stringContaining(`Cancel ${holderId}`),
      details: { jobId, holderId, waitingJobId },
    })
    const waitFor = (hf: Holdfast, after: JobId): Promise<JobId> =>
      put(hf, 'waiter', { after, onParentFailure: 'wait' })

    for (const options of [{}, { once: true }, { children: true }])
      it(`rejects if a waiting child blocks the holder, with ${JSON.stringify(options)}`, async () => {
        const hf = await harness().connect({ topics })
        const [parent = ''] = await cancelledChain(hf, { parent: { unique } })
        const waiter = await waitFor(hf, parent)
        const holder = await put(hf, 'holder', { unique })
        await expect(hf.replay(parent, options)).rejects.toMatchObject(rejection(parent, holder, waiter))
        expect(await starts(hf)).toEqual([])
        await hf.cancel(holder)
        await hf.replay(parent, options)
        expect(await starts(hf)).toEqual(['parent', 'waiter'])
        await hf.replay(holder)
        expect(await starts(hf)).toEqual(['holder'])
      })

    it('warns of a deadlock that spans two partitions', async () => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ topics, logger })
      const [parent = ''] = await cancelledChain(hf, { parent: { unique } })
      const waiter = await waitFor(hf, parent)
      await put(hf, 'head', { key: keyWith(1), after: await put(hf, 'blocked') })
      const holder = await put(hf, 'holder', { key: keyWith(1), unique })
      expect((await hf.replay(parent)).id).toBe(holder)
      expect(await starts(hf)).toEqual([])
      expect(withCode('REPLAY_BLOCKED')).toMatchObject([{ job_id: parent, holder_id: holder, waiting_job_id: waiter }])
    })

    it('warns if the dashboard skips the replay', async () => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ topics, logger })
      const [parent = ''] = await cancelledChain(hf, { parent: { unique } })
      const waiter = await waitFor(hf, parent)
      const holder = await put(hf, 'holder', { unique })
      // This route and a bulk replay both call `replayOnce`.
      const headers = { 'content-type': 'application/json', 'x-holdfast': '1', origin: 'http://localhost' }
      const request = { method: 'POST', headers, body: '{"requestId":"1"}' }
      await hf.dashboard({ authorize: () => 'act' })(new Request(`http://localhost/api/jobs/${parent}/replay`, request))
      expect(withCode('REPLAY_BLOCKED')).toMatchObject([{ job_id: parent, holder_id: holder, waiting_job_id: waiter }])
    })

    it('rejects if the topic job waits through a job in an ordinary queue', async () => {
      const hf = await harness().connect({ topics })
      const [parent = ''] = await cancelledChain(hf, { parent: { unique } })
      const between = await hf.enqueue('between', null, { after: parent, onParentFailure: 'wait' })
      const waiter = await put(hf, 'waiter', { after: between.id })
      const holder = await put(hf, 'holder', { unique })
      await expect(hf.replay(parent)).rejects.toMatchObject(rejection(parent, holder, waiter))
    })

    it('rejects if the holder is in an ordinary queue and waits for a blocked topic job', async () => {
      const hf = await harness().connect({ topics })
      const { id: parent } = await hf.enqueue('plain', null, { unique })
      const waiter = await waitFor(hf, parent)
      await hf.cancel(parent)
      const holder = await hf.enqueue('plain', null, { unique, after: await put(hf, 'blocked') })
      await expect(hf.replay(parent)).rejects.toMatchObject(rejection(parent, holder.id, waiter))
    })

    it('stores nothing if a descendant would move behind the job that waits for it', async () => {
      const hf = await harness().connect({ topics })
      const [root = '', held = '', last = ''] = await cancelledChain(hf, { root: {}, held: { unique }, last: {} })
      const waiter = await waitFor(hf, last)
      const holder = await put(hf, 'holder', { unique })
      await expect(hf.replay(root, { children: true })).rejects.toMatchObject(rejection(held, holder, waiter))
      expect(await starts(hf)).toEqual([])
      await hf.cancel(holder)
      await hf.replay(root, { children: true })
      expect(await starts(hf)).toEqual(['root', 'held', 'last', 'waiter'])
    })

    it('rejects if the holder is enqueued during the call, and can be repeated with once', async () => {
      const hf = await harness().connect({ topics })
      const [root = '', held = '', last = ''] = await cancelledChain(hf, { root: {}, held: { unique }, last: {} })
      const waiter = await waitFor(hf, last)
      let holder = ''
      const client = await interruptedClient(async () => {
        holder = await put(hf, 'holder', { unique })
      })
      const options = { children: true, once: true }
      const error = await client.replay(root, options).catch((error: unknown) => error)
      expect(error).toMatchObject(rejection(held, holder, waiter))
      await hf.cancel(holder)
      await hf.replay(root, options)
      expect(await starts(hf)).toEqual(['root', 'held', 'last', 'waiter'])
    })

    it('rejects if a replayed join blocks the holder', async () => {
      const hf = await harness().connect({ topics })
      const [first = ''] = await cancelledChain(hf, { first: {} })
      const [second = ''] = await cancelledChain(hf, { second: { unique } })
      await put(hf, 'join', { after: [first, second] })
      const holder = await put(hf, 'holder', { unique })
      await hf.replay(first, { children: true })
      expect(await starts(hf)).toEqual(['first'])
      const [join] = (await hf.list({ state: 'waiting' })).jobs
      await expect(hf.replay(second)).rejects.toMatchObject(rejection(second, holder, join?.id ?? ''))
      await hf.cancel(holder)
      await hf.replay(second)
      expect(await starts(hf)).toEqual(['second', 'join'])
    })

    it('stores no join that would block the holder', async () => {
      const hf = await harness().connect({ topics })
      const [other = ''] = await cancelledChain(hf, { other: {} })
      const [root = '', held = ''] = await cancelledChain(hf, { root: {}, held: { unique } })
      const join = await put(hf, 'join', { after: [other, held] })
      const holder = await put(hf, 'holder', { unique })
      await expect(hf.replay(root, { children: true })).rejects.toMatchObject(rejection(held, holder, join))
      expect(await starts(hf)).toEqual(['holder'])
    })

    it('rejects if the holder has another key in the same partition', async () => {
      const hf = await harness().connect({ topics })
      const [parent = ''] = await cancelledChain(hf, { parent: { unique } })
      const waiter = await waitFor(hf, parent)
      const holder = await put(hf, 'holder', { unique, key: keyWith(2) })
      await expect(hf.replay(parent)).rejects.toMatchObject(rejection(parent, holder, waiter))
    })

    it('rejects if the holder is in another partition and waits for a blocked job', async () => {
      const hf = await harness().connect({ topics })
      const [parent = ''] = await cancelledChain(hf, { parent: { unique } })
      const waiter = await waitFor(hf, parent)
      const between = await hf.enqueue('between', null, { after: await put(hf, 'blocked') })
      const holder = await put(hf, 'holder', { unique, key: keyWith(1), after: between.id })
      await expect(hf.replay(parent)).rejects.toMatchObject(rejection(parent, holder, waiter))
    })

    it('rejects if the waiting child belongs to an earlier source of the replayed job', async () => {
      const hf = await harness().connect({ topics })
      const [parent = ''] = await cancelledChain(hf, { parent: { unique } })
      const waiter = await waitFor(hf, parent)
      const { id: failed } = await hf.replay(parent)
      await hf.cancel(failed)
      const holder = await put(hf, 'holder', { unique })
      await expect(hf.replay(failed)).rejects.toMatchObject(rejection(failed, holder, waiter))
    })

    it('rejects if a descendant fits neither ahead of the holder nor behind the waiting job', async () => {
      const hf = await harness().connect({ topics })
      const [root = '', held = '', last = ''] = await cancelledChain(hf, { root: {}, held: { unique }, last: {} })
      const holder = await put(hf, 'holder', { unique })
      const waiter = await waitFor(hf, last)
      await expect(hf.replay(root, { children: true })).rejects.toMatchObject(rejection(held, holder, waiter))
    })

    for (const options of [{}, { once: true }, { children: true }])
      it(`returns a holder in another partition, with ${JSON.stringify(options)}`, async () => {
        const hf = await harness().connect({ topics })
        const [parent = ''] = await cancelledChain(hf, { parent: { unique } })
        await waitFor(hf, parent)
        const id = await put(hf, 'holder', { unique, key: keyWith(1) })
        expect(await hf.replay(parent, options)).toMatchObject({ id, deduplicated: true })
        expect(await starts(hf)).toEqual(['holder'])
        await hf.replay(parent, options)
        expect(await starts(hf)).toEqual(['parent', 'waiter'])
      })

    it('returns a holder that waits for an unrelated parent', async () => {
      const hf = await harness().connect({ topics })
      const plain = defineJob<null>('plain')
      const { id: parent } = await hf.enqueue(plain, null, { unique })
      await waitFor(hf, parent)
      await hf.cancel(parent)
      const { id } = await hf.enqueue(plain, null, { unique, after: await put(hf, 'unrelated', { key: keyWith(1) }) })
      expect(await hf.replay(parent)).toMatchObject({ id, deduplicated: true })
      expect(await starts(hf)).toEqual(['unrelated'])
      await hf.runUntilEmpty({ handlers: [handle(plain, () => {})] })
      expect((await hf.get(id))?.state).toBe('completed')
    })

    it('returns a holder that is ahead of the waiting job', async () => {
      const hf = await harness().connect({ topics })
      const [parent = '', child = ''] = await cancelledChain(hf, { parent: { unique }, child: {} })
      const id = await put(hf, 'holder', { unique })
      await waitFor(hf, child)
      expect(await hf.replay(parent, { children: true })).toMatchObject({ id, deduplicated: true })
      expect(await starts(hf)).toEqual(['holder'])
    })

    it('returns a holder that was already running when a join was replayed ahead of it', async () => {
      const hf = await harness().connect({ topics })
      const [first = ''] = await cancelledChain(hf, { first: {} })
      const [second = ''] = await cancelledChain(hf, { second: { unique } })
      const join = await put(hf, 'join', { after: [first, second] })
      // The client notices the cancelled parents after the enqueue. Until then, the join blocks the partition.
      await eventually(async (see) => see((await hf.get(join))?.state) === 'cancelled', 'the cancellation of the join')
      const id = await put(hf, 'holder', { unique })
      const running = await claim(await harness().raw(), { queues: ['orders'], partitions: { orders: [0] }, limit: 1 })
      expect(running).toMatchObject([{ id }])
      await hf.replay(first, { children: true })
      expect(await hf.replay(second)).toMatchObject({ id, deduplicated: true })
    })

    it('returns the holder if the job ahead of it waits only for the replay of another parent', async () => {
      const hf = await harness().connect({ topics })
      const parent = await put(hf, 'parent', { unique })
      const [other = ''] = await cancelledChain(hf, { other: {} })
      await put(hf, 'waiter', { after: [parent, other], onParentFailure: 'wait' })
      expect(await starts(hf)).toEqual(['parent'])
      const id = await put(hf, 'holder', { unique })
      expect(await hf.replay(parent)).toMatchObject({ id, deduplicated: true })
      await hf.replay(other)
      expect(await starts(hf)).toEqual(['other', 'waiter', 'holder'])
    })

    it('keeps a descendant ahead of the job that waits for it if the holder is in another partition', async () => {
      const hf = await harness().connect({ topics })
      const [root = '', , last = ''] = await cancelledChain(hf, { root: {}, held: { unique }, last: {} })
      await waitFor(hf, last)
      await put(hf, 'holder', { unique, key: keyWith(1) })
      await hf.replay(root, { children: true })
      expect((await starts(hf)).filter((name) => name !== 'root')).toEqual(['holder', 'last', 'waiter'])
    })

    it('returns the holder if it is a later replay of the same job', async () => {
      const hf = await harness().connect({ topics })
      const [parent = ''] = await cancelledChain(hf, { parent: { unique } })
      await waitFor(hf, parent)
      const failed = await hf.replay(parent)
      await hf.cancel(failed.id)
      const { id } = await hf.replay(failed.id)
      expect(await hf.replay(parent)).toMatchObject({ id, deduplicated: true })
      expect(await starts(hf)).toEqual(['parent', 'waiter'])
    })

    it('returns the holder if no topic job waits for the replay', async () => {
      const hf = await harness().connect({ topics })
      const [parent = ''] = await cancelledChain(hf, { parent: { unique }, child: {} })
      await hf.enqueue('plain', null, { after: parent, onParentFailure: 'wait' })
      const id = await put(hf, 'holder', { unique })
      expect(await hf.replay(parent)).toMatchObject({ id, deduplicated: true })
      expect(await starts(hf)).toEqual(['holder'])
    })
  })
}
