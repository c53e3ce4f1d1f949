/** Tests `rehearse` with handlers that have `needs` or a `concurrency`. */
import { defineEntity, defineJob, handle, handleEntity } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { expect, it } from 'vitest'
import { rejection } from '../../support/event.ts'

const limits = { concurrency: 1, needs: { cpu: 4, gpu: 1 } }
const handler = handle(
  defineJob('embed'),
  async (_, ctx) => {
    await ctx.step('first', () => 1)
    await ctx.sleep('pause', '1d')
    return ctx.resources
  },
  limits,
)

it('gives the handler the amounts that it needs', async () => {
  expect((await rehearse(handler, null, { crash: 'everywhere' })).output).toEqual({ cpu: 4, gpu: 1 })
})

it('names the given devices, in jobs and in entities', async () => {
  const options = { resources: { gpu: ['a'] }, crash: 'everywhere' } as const
  expect((await rehearse(handler, null, options)).output).toEqual({ cpu: 4, gpu: ['a'] })
  const entity = handleEntity(defineEntity('model', { initial: () => 0 }), { run: (_, ctx) => ctx.resources }, limits)
  const { reply } = await rehearse(entity, { key: 1, type: 'run', message: null }, options)
  expect(reply).toEqual({ cpu: 4, gpu: ['a'] })
})

it.each([
  [{ cpu: 2 }, 'resources.cpu: '],
  ['gpu', 'resources: '],
])('rejects the resources %j', async (resources, field) => {
  const error = await rejection(rehearse(handler, null, { resources: resources as never }))
  expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', message: expect.stringContaining(field) })
})
