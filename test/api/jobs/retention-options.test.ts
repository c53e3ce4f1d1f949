/** Tests that invalid retention options are rejected. */
import { connect } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, rejection } from '../../support/event.ts'

describe('retention', () => {
  it.each<[object, string, RegExp]>([
    [
      { keepCompleted: '1h', retention: { completed: '2h' } },
      'INVALID_ARGUMENT',
      /either keepCompleted or retention.completed/,
    ],
    [{ retention: { complete: '2h' } }, 'INVALID_ARGUMENT', /retention.complete: unknown option/],
    [{ retention: { completed: 'soon' } }, 'INVALID_DURATION', /retention.completed/],
    [{ retention: { completed: { age: -1 } } }, 'INVALID_DURATION', /retention.completed.age/],
    [
      { retention: { completed: { count: 1.5 } } },
      'INVALID_ARGUMENT',
      /retention.completed.count: expected a whole number from 0 to 1000000/,
    ],
    [{ retention: { completed: { number: 1 } } }, 'INVALID_ARGUMENT', /retention.completed.number: unknown/],
    [{ retention: { completed: null } }, 'INVALID_DURATION', /retention.completed/],
    [{ retention: { queues: { 'a b': {} } } }, 'INVALID_NAME', /retention.queues/],
    [{ retention: { queues: { a: { dead: 'never' } } } }, 'INVALID_DURATION', /retention.queues.a.dead/],
    [{ retention: { queues: { a: { queues: {} } } } }, 'INVALID_ARGUMENT', /retention.queues.a.queues: unknown/],
    [{ retention: { queues: null } }, 'INVALID_ARGUMENT', /retention.queues: expected an object/],
    [{ retention: 5 }, 'INVALID_ARGUMENT', /retention: expected an object/],
    [{ keepDead: 'x' }, 'INVALID_DURATION', /keepDead/],
  ])('rejects %j', async (options, code, says) => {
    expect(await codeOf(connect('memory:', options))).toBe(code)
    expect((await rejection(connect('memory:', options))).message).toMatch(says)
  })
})
