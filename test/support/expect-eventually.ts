/** Vitest's matchers on top of `retryUntil`. It is apart from `event.ts`, which also loads outside Vitest. */
import { type Assertion, expect } from 'vitest'
import { retryUntil } from './event.ts'
import { IDLE_MS, type See, textOf, type WaitOptions } from './wait.ts'

type Matchers = { readonly [Name in keyof Assertion & `to${string}`]: (...expected: unknown[]) => Promise<void> }

/** Reads a value until a matcher accepts it: `await expectEventually(countCompleted).toBe(100)`. */
export function expectEventually(read: () => unknown, options?: WaitOptions): Matchers & { readonly not: Matchers } {
  async function match(isNegated: boolean, name: keyof Matchers, expected: unknown[]): Promise<void> {
    const check = async (see: See): Promise<boolean> => {
      const value = await read()
      const assertion = isNegated ? expect(value).not : expect(value)
      try {
        Reflect.apply(assertion[name] as () => void, assertion, expected)
        return true
      } catch (error) {
        // `toMatchObject` reports only the compared fields, so a timestamp next to them is not progress.
        see(name === 'toMatchObject' ? ((error as { actual?: unknown }).actual ?? value) : value)
        return false
      }
    }
    const what = `${isNegated ? 'not.' : ''}${name}(${expected.map(textOf).join(', ')})`
    await retryUntil(check, what, { idleMs: IDLE_MS, ...options })
  }
  const matchers = (isNegated: boolean): Matchers & { readonly not: Matchers } =>
    new Proxy({} as never, {
      get: (_, name: keyof Matchers | 'not') =>
        name === 'not' ? matchers(true) : (...expected: unknown[]) => match(isNegated, name, expected),
    })
  return matchers(false)
}
