/** Values above a mebibyte, with default settings. */
import { randomBytes } from 'node:crypto'
import { defineEntity, defineJob, handle, handleEntity, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { SuiteContext } from '../../support/suites/harness.ts'

const echo = defineJob<unknown, unknown>('echo', { retry: retry.none() })
const edit = defineJob<unknown, unknown>('edit', { retry: retry.none() })
const echoHandler = handle(echo, (input) => input)

export function largeValuesSuite({ harness }: SuiteContext): void {
  describe('large values', () => {
    it('pass as inputs, outputs, checkpoints, signals, live output, events and entity states', async () => {
      const hf = await harness().connect()
      const photo = randomBytes(1_200_000)
      const isPhoto = (value: unknown): boolean => Buffer.isBuffer(value) && photo.equals(value)
      const album = defineEntity('album', { initial: (): unknown => null })
      const handlers = [
        echoHandler,
        handle(edit, async (input, ctx) => {
          const copy = await ctx.step('copy', () => input)
          const signal = await ctx.waitFor('mask', { timeout: '1m' })
          // In a read of 16 outputs, the photo exceeds its share of the reply.
          const outputs = await ctx.invokeMany('echo', echo, [1, input, ...Array(14).fill(2)])
          await ctx.emit(copy)
          return [isPhoto(signal), outputs[0], isPhoto(outputs[1]), outputs.length]
        }),
        handleEntity(album, { put: (value: unknown, ctx) => void Object.assign(ctx, { state: value }) }),
      ]
      const job = await hf.enqueue(edit, photo)
      await hf.signal(job.id, 'mask', photo)
      await harness().worker(hf, { handlers })
      expect(await job.result()).toEqual([true, 1, true, 16])
      await (await hf.entity(album, 'k').send('put', photo)).result()
      await hf.stream('photos').publish('taken', photo)
      const [event] = await hf.stream('photos').readNext('readers')
      const [emitted] = (await hf.liveOutput(job.id)).entries
      const state = await hf.entity(album, 'k').state()
      expect([event?.value, emitted?.value, state].map(isPhoto)).toEqual([true, true, true])
    })

    it('are omitted from a read that limits their size, even if the store compresses them', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const inputs = [1, 'x'.repeat(20_000), Buffer.alloc(20_000)]
      const ids = (await hf.enqueueMany(inputs.map((input) => ({ job: echo, input })))).map(({ id }) => id)
      const read = async () =>
        (await raw.call('job.get', { ids, valueBytesMax: 10_000 })).jobs.map((job) => [
          job?.payload,
          job?.output,
          job?.hasOmittedValues,
        ])
      const omitted = ['', null, true]
      expect(await read()).toEqual([['1', null, undefined], omitted, omitted])
      await hf.runUntilEmpty({ handlers: [echoHandler] })
      expect(await read()).toEqual([['1', '1', undefined], omitted, omitted])
    })
  })
}
