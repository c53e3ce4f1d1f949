/** Tests `rehearse` with entity handlers. */
import { defineEntity, type EntityContext, handleEntity } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { expect, it } from 'vitest'
import { notes, notesHandler } from '../../support/entities.ts'
import { codeOf, rejection } from '../../support/event.ts'

const crash = 'everywhere'
const input = { key: 7, type: 'run', message: null }

it('returns the state, the timers and the sends once, however often the handler runs', async () => {
  const state = ['old']
  const options = { crash, subJobs: { double: 4 } } as const
  const result = await rehearse(notesHandler, { ...input, type: 'workflow', state }, options)
  expect(result).toMatchObject({
    state: ['old', 'workflow', 4],
    timers: [{ name: 'workflow', due: 3_600_000, type: 'add', message: 'timer workflow' }],
    clearedTimers: [],
    sends: [{ entity: 'notes', key: 'copy', type: 'add', message: 'workflow' }],
  })
  expect([state, result.runs > 3]).toEqual([['old'], true])
})

it('starts from the initial or the migrated state, and reports the reply and a deletion', async () => {
  const entity = defineEntity('name', { initial: (key) => key, version: 2, migrate: (old) => `was ${old}` })
  const handler = handleEntity(entity, { run: (_, ctx) => ctx.state, drop: (_, ctx) => ctx.deleteState() })
  expect(await rehearse(handler, input)).toMatchObject({ reply: '7', state: '7' })
  expect((await rehearse(handler, { ...input, state: 1, version: 1 })).reply).toBe('was 1')
  expect(await rehearse(handler, { ...input, type: 'drop' })).toMatchObject({ state: undefined, clearedTimers: 'all' })
  expect(await codeOf(rehearse(handler, { ...input, state: 1, version: 3 }))).toBe('ENTITY_MISMATCH')
  expect(await codeOf(rehearse(handler, null))).toBe('INVALID_ARGUMENT')
})

it.each<[string, (value: number, ctx: EntityContext<unknown[]>) => unknown]>([
  ['state', (value, ctx) => ctx.state.push(value)],
  ['timers', (value, ctx) => ctx.setTimer('t', '1h', 'add', value)],
  ['sends', (value, ctx) => ctx.send(notes, 'k', 'add', value)],
])('rejects a handler if a crash changes its %s', async (field, apply) => {
  const handler = handleEntity(notes, {
    async run(_, ctx) {
      let count = 0
      await ctx.step('count', () => ++count)
      apply(count, ctx)
    },
  })
  const { code, message } = await rejection(rehearse(handler, input, { crash }))
  expect([code, message]).toEqual(['BAD_STEP', expect.stringContaining(`the value of ${field}`)])
})
