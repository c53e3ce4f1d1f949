/** Tests the storage of live output at the protocol level. */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { LeaseRef, OutputChunk } from '#dist/src/backends/protocol/index.js'
import { OUTPUT_PAGE_CHUNKS } from '#dist/src/backends/protocol/index.js'
import { ACKS, claimOne, put, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const chunk = (end: number): OutputChunk => ({ end, data: `["${end}"]` })
const updateWith = (emitted: readonly OutputChunk[]) => ({ progress: null, lines: [], maxLogLines: 10, emitted })

async function write(raw: Backend, { id, token }: LeaseRef, emitted: readonly OutputChunk[]) {
  return (await raw.call('job.update', { updates: [{ id, token, ...updateWith(emitted) }] })).ackResults[0]
}

const read = async (raw: Backend, id: string, after = 0) =>
  (await raw.call('job.liveOutput', { queries: [{ id, after }] })).pages[0]

export function outputProtocolSuite({ harness }: SuiteContext): void {
  describe('live output protocol', () => {
    async function claimed() {
      const raw = await harness().raw()
      await put(raw)
      return { raw, job: await claimOne(raw) }
    }

    // Guarantees: O14.
    it('returns the chunks after a position, and ignores chunks that are sent again', async () => {
      const { raw, job } = await claimed()
      expect(await read(raw, job.id)).toEqual({ state: 'running', last: 0, chunks: [] })
      await write(raw, job, [chunk(3), chunk(9)])
      await write(raw, job, [{ end: 9, data: 'other' }, chunk(10)])
      expect(await read(raw, job.id)).toEqual({ state: 'running', last: 10, chunks: [3, 9, 10].map(chunk) })
      expect((await read(raw, job.id, 3))?.chunks).toEqual([9, 10].map(chunk))
      expect((await read(raw, job.id, 4))?.chunks).toEqual([9, 10].map(chunk))
      expect(await read(raw, job.id, Number.MAX_SAFE_INTEGER)).toEqual({ state: 'running', last: 10, chunks: [] })
    })

    it('preserves text and bytes, before and after the job finishes', async () => {
      const { raw, job } = await claimed()
      const values = ['\\x00 | é 😀\n', Uint8Array.from([0, 255, 10, 124, 0xc1])]
      await write(
        raw,
        job,
        values.map((data, index) => ({ end: index + 1, data })),
      )
      const readValues = async () =>
        (await read(raw, job.id))?.chunks.map(({ data }) => (typeof data === 'string' ? data : Uint8Array.from(data)))
      expect(await readValues()).toEqual(values)
      await sendAck(raw, ACKS.complete(job))
      expect(await readValues()).toEqual(values)
    })

    it('stores the chunks of every kind of ack', async () => {
      const raw = await harness().raw()
      for (const [queue, ackOf] of Object.entries(ACKS)) {
        await put(raw, { queue })
        const job = await claimOne(raw, { queues: [queue] })
        await write(raw, job, [chunk(1)])
        await sendAck(raw, { ...ackOf(job), update: updateWith([chunk(1), chunk(2)]) })
        expect(await read(raw, job.id), queue).toMatchObject({ last: 2, chunks: [1, 2].map(chunk) })
      }
    })

    it('rejects the chunks of an earlier lease', async () => {
      const { raw, job } = await claimed()
      await sendAck(raw, { ...ACKS.release(job), update: updateWith([chunk(1)]) })
      const next = await claimOne(raw)
      expect(await write(raw, job, [chunk(2)])).toBe('leaseLost')
      await sendAck(raw, { ...ACKS.complete(job), update: updateWith([chunk(3)]) })
      await write(raw, next, [chunk(4)])
      expect((await read(raw, job.id))?.chunks).toEqual([1, 4].map(chunk))
    })

    it('pages long output', async () => {
      const { raw, job } = await claimed()
      const chunks = Array.from({ length: OUTPUT_PAGE_CHUNKS + 2 }, (_, index) => chunk(index + 1))
      await write(raw, job, chunks)
      expect(await read(raw, job.id)).toMatchObject({ last: chunks.length, chunks: chunks.slice(0, -2) })
      expect((await read(raw, job.id, OUTPUT_PAGE_CHUNKS))?.chunks).toEqual(chunks.slice(-2))
    })

    // Guarantees: O15.
    it('deletes the output with the job', async () => {
      const { raw, job } = await claimed()
      await write(raw, job, [chunk(1)])
      await sendAck(raw, ACKS.complete(job))
      await raw.call('job.remove', { ids: [job.id] })
      expect(await read(raw, job.id)).toBeNull()
      await put(raw, { id: job.id })
      expect(await read(raw, job.id)).toEqual({ state: 'queued', last: 0, chunks: [] })
    })
  })
}
