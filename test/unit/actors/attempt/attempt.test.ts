/** A user-supplied retry policy function always resolves to a policy, even if it throws or hangs. */
import { describe, expect, it } from 'vitest'
import { type AttemptEnvironment, resolvePolicy } from '#dist/src/actors/attempt/attempt.js'
import { DEFAULT_RETRY } from '#dist/src/definitions/retry-policy.js'

/** Timers that fire immediately. */
const timers = { set: (run: () => void) => setImmediate(run), clear: () => {}, defer: setImmediate }

function resolved(policy: () => unknown): ReturnType<typeof resolvePolicy> {
  const env = { handlers: new Map(), queueRetry: new Map(), defaultRetry: policy, timers, context: {} }
  const job = { id: 'default/1', type: 'task', queue: 'default', attempt: 1, metadata: null, retry: null }
  return resolvePolicy(env as unknown as AttemptEnvironment, job as never, { code: 'X', message: 'x' })
}

const unreadable = Object.defineProperty(new Error('x'), 'message', {
  get() {
    throw new Error('no')
  },
})

describe('a retry policy function', () => {
  it('falls back to the default if it never returns', async () => {
    const { policy, policyError } = await resolved(() => new Promise(() => {}))
    expect(policy).toEqual(DEFAULT_RETRY)
    expect(policyError).toMatch(/did not return within/)
  })

  for (const [what, thrown] of [
    ['nothing', null],
    ['a symbol', Symbol('x')],
    ['an object without a prototype', Object.create(null)],
    ['an error that cannot be read', unreadable],
  ] as const) {
    it(`falls back to the default if it throws ${what}`, async () => {
      const { policy, policyError } = await resolved(() => {
        throw thrown
      })
      expect(policy).toEqual(DEFAULT_RETRY)
      expect(policyError).toBeTypeOf('string')
    })
  }
})
