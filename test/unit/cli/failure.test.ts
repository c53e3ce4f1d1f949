/** Tests the exit codes for a store that does not open. */
import { HoldfastError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { OpenError } from '#dist/src/cli/command.js'
import { describeError } from '#dist/src/cli/failure.js'

describe('a store that cannot be opened', () => {
  const opening = (code: ConstructorParameters<typeof HoldfastError>[0], details = {}) =>
    describeError(new OpenError('', { cause: new HoldfastError(code, 'as said', { details }) })).code

  it('exits with 1 for a transient error and with 2 for a wrong URL', () => {
    expect(opening('STORE_UNAVAILABLE', { server: 'localhost:1' })).toBe(1)
    expect(opening('STORE_TIMEOUT')).toBe(1)
    expect(opening('STORE_UNAVAILABLE', { path: '/no/such/folder' })).toBe(2)
    expect(opening('STORE_DENIED', { server: 'localhost:1' })).toBe(2)
    expect(opening('INVALID_URL')).toBe(2)
  })
})
