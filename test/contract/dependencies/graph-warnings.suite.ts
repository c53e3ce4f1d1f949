/** Tests the warnings for a graph that lacks a parent's output, or that a replay does not complete. */
import {
  type ConnectOptions,
  defineJob,
  type Holdfast,
  handle,
  inThread,
  type JobHandle,
  PermanentError,
} from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import parentField from '../../support/handlers/parent-field.mjs'
import { definition } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { recordWarnings } from '../../support/warnings.ts'

/** The documented length of the longest chain of replays that releases a child. */
const REPLAY_CHAIN_MAX = 100

const NOT_KEPT = { state: 'dlq', dlqCode: 'RESULT_NOT_KEPT', attempts: 1 }
const FIELD_MODULE = new URL('../../support/handlers/parent-field.mjs', import.meta.url)

const parentJob = defineJob<number | null, number | undefined>('parent')
const childJob = defineJob<null, unknown>('child')
const handlers = [
  handle(parentJob, (n) => n ?? undefined),
  handle(childJob, async (_, ctx) => (await ctx.parents()).map(({ output }) => output)),
]

export function graphWarningsSuite({ harness }: SuiteContext): void {
  async function connect(options: ConnectOptions = {}) {
    const { logger, warnings } = recordWarnings()
    return { hf: await harness().connect({ ...options, logger }), warnings }
  }

  describe('ctx.parents()', () => {
    it('warns if the output of a parent expired before the child was enqueued', async () => {
      const { hf, warnings } = await connect()
      const parent = await hf.enqueue(parentJob, 1, { keepResult: 0 })
      await hf.runUntilEmpty({ handlers })
      const child = await hf.enqueue(childJob, null, { after: parent })
      await hf.runUntilEmpty({ handlers })
      expect(await hf.get(child.id)).toMatchObject(NOT_KEPT)
      expect(warnings).toMatchObject([{ code: 'PARENT_OUTPUT_MISSING', job_id: child.id, parent_id: parent.id }])
    })

    it('warns if a completed parent is gone', async () => {
      const { hf, warnings } = await connect()
      const parent = await hf.enqueue(parentJob, 1)
      await hf.runUntilEmpty({ handlers })
      const child = await hf.enqueue(childJob, null, { after: parent })
      // A client refuses this, but a purge can have checked the parent just before the enqueue.
      await (await harness().raw()).call('job.remove', { ids: [parent.id] })
      await hf.runUntilEmpty({ handlers })
      expect(await hf.get(child.id)).toMatchObject(NOT_KEPT)
      expect(warnings).toMatchObject([{ code: 'PARENT_OUTPUT_MISSING', job_id: child.id, parent_id: parent.id }])
    })

    it.each(['inline', 'thread', 'process'] as const)('throws when a missing output is read: %s', async (where) => {
      const { hf } = await connect({ payloadBytesMax: 1_000 })
      const outputs: Record<string, unknown> = { large: 'x'.repeat(2_000), unserializable: () => 1 }
      const [source, reader] = [defineJob<string, unknown>('source'), defineJob<string, unknown>('reader')]
      const replayed = await hf.enqueue(source, 'large')
      await hf.cancel(replayed.id)
      const parents = [await hf.enqueue(source, 'large'), await hf.enqueue(source, 'unserializable'), replayed]
      const children = await Promise.all(
        parents.map((after) => hf.enqueue(reader, 'output', { after, onParentFailure: 'wait' })),
      )
      const states = await hf.enqueue(reader, 'state', { after: parents.slice(0, 2) })
      const empty = await hf.enqueue(reader, 'output', { after: await hf.enqueue(source, 'nothing') })
      await hf.replay(replayed.id)
      const reading =
        where === 'inline' ? handle(reader, parentField) : inThread(reader, FIELD_MODULE, { isolation: where })
      await harness().worker(hf, { handlers: [handle(source, (name) => outputs[name]), reading], concurrency: 1 })
      for (const child of children) {
        await expect(child.result()).rejects.toThrow(/is not stored.*payloadBytesMax/)
        expect(await hf.get(child.id)).toMatchObject(NOT_KEPT)
      }
      expect(await states.result()).toEqual(['completed', 'completed'])
      expect(await empty.result()).toEqual(['undefined'])
    })

    it('does not warn if a parent returned nothing or failed, or if a replay allows missing parents', async () => {
      const { hf, warnings } = await connect()
      const [empty, failed] = [await hf.enqueue(parentJob, null), await hf.enqueue(parentJob, 1)]
      await hf.cancel(failed.id)
      const child = await hf.enqueue(childJob, null, { after: [empty, failed], onParentFailure: 'run' })
      await hf.runUntilEmpty({ handlers })
      await hf.remove(empty.id)
      const replay = await hf.replay(child.id, { allowMissingParents: true })
      await hf.runUntilEmpty({ handlers })
      expect([await child.result(), await replay.result()]).toMatchObject([{ length: 2 }, { length: 2 }])
      expect(warnings).toEqual([])
    })
  })

  describe('a replay', () => {
    async function waitingChild() {
      const { hf, warnings } = await connect()
      const parent = await hf.enqueue(parentJob, 1)
      const child = await hf.enqueue(childJob, null, { after: parent, onParentFailure: 'wait' })
      await hf.cancel(parent.id)
      const warning = { code: 'REPLAY_LEAVES_CHILDREN', child_id: child.id, parent_id: parent.id }
      return { hf, warnings, parent, child, warning }
    }

    async function failedReplay(hf: Holdfast, { id }: JobHandle): Promise<JobHandle> {
      const replay = await hf.replay(id)
      await hf.cancel(replay.id)
      return replay
    }

    it('warns if it is in another queue than the parent that a child waits for', async () => {
      const { hf, warnings, parent, warning } = await waitingChild()
      await hf.replay(parent.id, { queue: 'other' })
      expect(warnings).toMatchObject([{ ...warning, msg: expect.stringContaining('another queue') }])
    })

    it('warns if an earlier replay of that parent was removed', async () => {
      const { hf, warnings, parent, warning } = await waitingChild()
      const first = await failedReplay(hf, parent)
      const second = await failedReplay(hf, first)
      expect(warnings).toEqual([])
      await hf.remove(first.id)
      await hf.replay(second.id)
      expect(warnings).toMatchObject([{ ...warning, msg: expect.stringContaining(`${first.id} no longer exists`) }])
    })

    it('releases the child at the end of the longest chain, and warns if the chain is longer', async () => {
      const { hf, warnings, parent, child, warning } = await waitingChild()
      // The chain is built through the protocol, because each `hf.replay` would read all earlier replays.
      const raw = await harness().raw()
      const ids = Array.from({ length: REPLAY_CHAIN_MAX }, (_, index) => `default/${String(index).padStart(26, '0')}`)
      const { payload } = (await raw.call('job.get', { ids: [parent.id] })).jobs[0] ?? {}
      const jobs = ids.map((id, index) =>
        definition({
          id,
          queue: 'default',
          type: 'parent',
          payload,
          replayOf: ids[index - 1] ?? parent.id,
          children: [child.id],
        }),
      )
      await raw.call('job.enqueue', { jobs, resend: false })
      await raw.call('job.cancel', { ids, force: false, retentionMs: null })
      await hf.replay(ids.at(-2) ?? '')
      expect(warnings).toEqual([])
      await hf.cancel((await hf.replay(ids.at(-1) ?? '')).id)
      expect(warnings).toMatchObject([{ ...warning, msg: expect.stringContaining('more than 100 replays') }])
      await hf.runUntilEmpty({ handlers })
      expect(await child.result()).toEqual([1])
    })

    it('with children warns if a cancelled descendant is no longer retained', async () => {
      const { hf, warnings } = await connect({ keepCancelled: '1m' })
      const parent = await hf.enqueue(parentJob, 1)
      const child = await hf.enqueue(childJob, null, { after: parent })
      await hf.runUntilEmpty({ handlers: [handle(parentJob, () => Promise.reject(new PermanentError('down')))] })
      await eventually(async (see) => see((await hf.get(child.id))?.state) === 'cancelled', 'the child is cancelled')
      await harness().advance(3_600_000)
      await hf.maintain()
      expect(await hf.get(child.id)).toBeNull()
      await hf.replay(parent.id, { children: true })
      expect(warnings).toMatchObject([{ code: 'REPLAY_CHILD_MISSING', job_id: parent.id, child_id: child.id }])
    })

    it.each([{}, { resume: true }])('with children and %o does not recreate a deleted replay', async (options) => {
      const { hf, warnings } = await connect()
      const handlers = [handle(parentJob, () => Promise.reject(new PermanentError('down')))]
      const parent = await hf.enqueue(parentJob, 1)
      await hf.enqueue(childJob, null, { after: parent })
      await hf.runUntilEmpty({ handlers })
      const replay = await hf.replay(parent.id, { children: true, ...options })
      const [child] = (await hf.list({ type: childJob.type, state: 'waiting' })).jobs
      await hf.remove(child.id)
      await hf.runUntilEmpty({ handlers })
      await hf.replay(replay.id, { children: true, ...options })
      expect(await hf.get(child.id)).toBeNull()
      expect(warnings).toMatchObject([{ code: 'REPLAY_CHILD_MISSING', job_id: replay.id, child_id: child.id }])
    })

    it.each([
      [false, true],
      [false, true, true],
      [true, false, true],
    ])('a redrive does not recreate a descendant that was deleted after a plain replay (%#)', async (...redrives) => {
      const { hf, warnings } = await connect()
      const handlers = [handle(parentJob, () => Promise.reject(new PermanentError('down')))]
      const waitingChildren = async () => (await hf.list({ type: childJob.type, state: 'waiting' })).jobs
      let { id } = await hf.enqueue(parentJob, 1)
      await hf.enqueue(childJob, null, { after: id })
      for (const isRedrive of redrives) {
        await hf.runUntilEmpty({ handlers })
        await (isRedrive ? hf.redrive(id) : hf.replay(id, { children: true }))
        id = (await hf.list({ type: parentJob.type, state: 'ready' })).jobs[0].id
        if (!isRedrive) await hf.remove((await waitingChildren())[0].id)
      }
      expect(await waitingChildren()).toEqual([])
      expect(warnings).toContainEqual(expect.objectContaining({ code: 'REPLAY_CHILD_MISSING' }))
    })
  })
}
