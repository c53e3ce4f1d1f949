/** Counts the store calls and bytes of each turn of a long conversation. */
import type { ModelMessage } from 'ai'
import { defineEntity, handleEntity } from 'holdfast'
import { durableModel } from 'holdfast/ai'
import { expect, onTestFinished, test } from 'vitest'
import { finish, SDKS } from '../../support/ai/sdks.ts'
import { nextEvent } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { memoryStore } from '../../support/suites/backends/memory.ts'
import { Harness } from '../../support/suites/harness.ts'

const TURNS = 1_000
const [{ ai, mockModel }] = SDKS
const chat = defineEntity<ModelMessage[], { ask: string }, { ask: number }>('chat', { initial: () => [] })

const handler = handleEntity(chat, {
  async ask(content, ctx) {
    ctx.state.push({ role: 'user', content })
    const model = durableModel(
      ctx,
      mockModel(() => ['An ', 'answer.', finish()]),
    )
    // The state has every message. The prompt has only the latest ones, because the SDK validates each of them.
    const text = await ai.streamText({ model, messages: ctx.state.slice(-5) }).text
    ctx.state.push({ role: 'assistant', content: text })
    return JSON.stringify(ctx.state).length
  },
})

function sizeOf(value: unknown): number {
  if (typeof value === 'string' || value instanceof Uint8Array) return value.length
  return Object.values(value ?? {}).reduce((sum: number, field) => sum + sizeOf(field), 8)
}

test('the store traffic of a turn grows only by one read and one write of the state, over 1,000 turns', async () => {
  const harness = new Harness(await memoryStore().open())
  let turn = { calls: 0, bytes: 0 }
  const hf = await harness.connect({
    wrap: (backend) =>
      over(backend, {
        call: async (type, request) => {
          const reply = await backend.call(type, request)
          turn.calls += 1
          turn.bytes += sizeOf([request, reply])
          return reply
        },
      }),
  })
  onTestFinished(() => hf.close())
  const worker = await hf.worker({ handlers: [handler] })
  const ref = hf.entity(chat, 'long')
  const turns: (typeof turn)[] = []
  while (turns.length < TURNS) {
    turn = { calls: 0, bytes: 0 }
    const completed = nextEvent(worker, 'completed')
    const job = await ref.send('ask', 'A question?')
    await completed
    const stateBytes = await job.result()
    turns.push({ calls: turn.calls, bytes: turn.bytes - 2 * stateBytes })
  }
  expect(await ref.state()).toHaveLength(2 * TURNS)
  // Heartbeats and polls add calls to some turns, so each hundred turns is represented by its cheapest one.
  const least = (field: 'calls' | 'bytes', from: number) =>
    Math.min(...turns.slice(from, from + 100).map((each) => each[field]))
  expect(least('calls', TURNS - 100)).toBeLessThanOrEqual(least('calls', 1) + 1)
  expect(least('bytes', TURNS - 100)).toBeLessThan(least('bytes', 1) + 500)
})
