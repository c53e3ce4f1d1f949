/** A replay in a topic never ends up ahead of a job that it waits for, which would block the partition forever. */
import { defineJob, type EnqueueOptions, type Holdfast, handle, type JobId } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { hashOfKey } from '#dist/src/partitions/partition.js'
import { over } from '../../support/faulty-backend.ts'
import { claim, complete, settle } from '../../support/protocol.ts'
import type { SuiteContext } from '../harness.ts'

const topics = { orders: { partitions: 2 } }
const step = defineJob<string>('step', { topic: 'orders', key: () => keyWith(0) })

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

export function topicReplaySuite({ capabilities, harness }: SuiteContext): void {
  if (!capabilities.partitions || !capabilities.continuations) return

  /** Returns a client that deletes these jobs after it has read them and before it stores their replays. */
  function deletingClient(ids: readonly JobId[]): Promise<Holdfast> {
    const pending = [...ids]
    const wrap = (backend: Backend): Backend =>
      over(backend, {
        call: async (type, request) => {
          if (type === 'job.enqueue' && pending.length > 0) {
            const { outcomes } = await backend.call('job.remove', { ids: pending.splice(0) })
            expect(outcomes).toEqual(ids.map(() => 'removed'))
          }
          return backend.call(type, request)
        },
      })
    return harness().connect({ wrap })
  }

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
      for (const job of running) await settle(raw, complete(job))
      expect(await starts(hf)).toEqual(['source'])
    })

    it("puts descendants behind the job that holds their parent's unique key", async () => {
      const hf = await harness().connect({ topics })
      const unique = { key: 'child' }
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
  })
}
