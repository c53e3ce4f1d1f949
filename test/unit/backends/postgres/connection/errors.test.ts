/**
 * Tests how server, driver and network errors are classified: code, outcome, and whether the connection is discarded.
 */
import { describe, expect, test } from 'vitest'
import {
  classifyError,
  isStartupRefused,
  type Stage,
  sqlStateOf,
  timedOut,
} from '#dist/src/backends/postgres/connection/errors.js'

// Guarantees: P2.

const SERVER = 'h:5432'

function serverError(code: string, more: Readonly<Record<string, unknown>> = {}): Error {
  return Object.assign(new Error(`says ${code}`), { code, severity: 'ERROR', ...more })
}

const driverError = (message: string, code?: string): Error => Object.assign(new Error(message), code ? { code } : {})

function seen(error: unknown, stage: Stage): string {
  const classified = classifyError(error, SERVER, stage)
  const after = [classified.isConflict && 'again', classified.isDiscarded && 'discarded'].filter(Boolean)
  return [classified.error.code, classified.error.details.outcome, ...after].join(' ')
}

describe('server errors', () => {
  test.each([
    ['40001', 'STORE_BUSY notDone again'],
    ['40P01', 'STORE_BUSY notDone again'],
    ['55P03', 'STORE_BUSY notDone again'],
    ['57014', 'STORE_BUSY notDone again'],
    ['26000', 'STORE_BUSY notDone again'],
    ['42P05', 'STORE_BUSY notDone again'],
    ['25006', 'STORE_UNAVAILABLE notDone discarded'],
    ['53300', 'STORE_UNAVAILABLE notDone discarded'],
    ['57P03', 'STORE_UNAVAILABLE notDone discarded'],
    ['53100', 'STORE_FULL notDone'],
    ['53200', 'STORE_UNAVAILABLE notDone'],
    ['53400', 'STORE_UNAVAILABLE notDone'],
    ['58030', 'STORE_UNAVAILABLE notDone'],
    ['42501', 'STORE_DENIED refused'],
    ['28P01', 'STORE_DENIED refused'],
    ['28000', 'STORE_DENIED refused'],
    ['3D000', 'INVALID_URL refused'],
    ['42P01', 'UNSUPPORTED refused'],
    ['3F000', 'UNSUPPORTED refused'],
    ['42703', 'UNSUPPORTED refused'],
    ['XX001', 'STORE_CORRUPT refused'],
    ['XX002', 'STORE_CORRUPT refused'],
    ['23505', 'INTERNAL refused'],
    ['25P02', 'INTERNAL refused'],
    ['42601', 'INTERNAL refused'],
    ['0A000', 'INTERNAL refused'],
  ])('%s is classified the same at every stage: %s', (code, expected) => {
    for (const stage of ['connect', 'statement', 'transaction', 'commit'] as const)
      expect(seen(serverError(code), stage)).toBe(expected)
  })

  test.each(['08006', '08P01', '57P01', '57P02', '57P04', '57P05', '25P03', '40003'])(
    '%s closes the connection, with outcome notDone before COMMIT and unknown otherwise',
    (code) => {
      for (const severity of ['ERROR', 'FATAL']) {
        for (const stage of ['connect', 'transaction'] as const)
          expect(seen(serverError(code, { severity }), stage)).toBe('STORE_UNAVAILABLE notDone discarded')
        for (const stage of ['statement', 'commit'] as const)
          expect(seen(serverError(code, { severity }), stage)).toBe('STORE_UNAVAILABLE unknown discarded')
      }
    },
  )

  test('a PANIC during a commit has an unknown outcome', () => {
    expect(seen(serverError('53100', { severity: 'PANIC' }), 'statement')).toBe('STORE_FULL unknown discarded')
    expect(seen(serverError('58030', { severity: 'PANIK' }), 'commit')).toBe('STORE_UNAVAILABLE unknown discarded')
    const internal = { severity: 'FATAL', routine: 'elog_finish' }
    expect(seen(serverError('XX000', internal), 'statement')).toBe('INTERNAL unknown discarded')
    expect(seen(serverError('XX000', internal), 'transaction')).toBe('INTERNAL notDone discarded')
  })

  test.each([
    // Messages from old and new versions of Supavisor.
    ['Max client connections reached', 'STORE_UNAVAILABLE notDone discarded'],
    [
      '(EMAXCLIENTSESSION) max clients reached in session mode - max clients are limited to pool_size: 15',
      'STORE_UNAVAILABLE notDone discarded',
    ],
    ['Unable to check out connection from the pool due to timeout', 'STORE_UNAVAILABLE notDone discarded'],
    [
      '(ECHECKOUTTIMEOUT) unable to check out connection from the pool after 60000ms in Transaction mode',
      'STORE_UNAVAILABLE notDone discarded',
    ],
    ['DbHandler exited. Check logs for more information.', 'STORE_UNAVAILABLE unknown discarded'],
    ['Tenant or user not found', 'STORE_DENIED refused discarded'],
    // Messages from Neon's proxy.
    ["Couldn't connect to compute node", 'STORE_UNAVAILABLE notDone discarded'],
    [
      'Failed to acquire permit to connect to the database. Too many database connection attempts are currently ongoing.',
      'STORE_UNAVAILABLE notDone discarded',
    ],
    ['Endpoint ID is not specified.', 'STORE_DENIED refused discarded'],
    ['An unknown pooler message', 'STORE_UNAVAILABLE unknown discarded'],
  ])("classifies a pooler's XX000 error by its message: %s", (message, expected) => {
    const said = (severity: string): Error => Object.assign(serverError('XX000', { severity }), { message })
    expect(seen(said('FATAL'), 'statement')).toBe(expected)
    expect(seen(said('FATAL'), 'connect')).toBe(expected.replace('unknown', 'notDone'))
  })

  test('does not retry an internal PostgreSQL error', () => {
    const error = serverError('XX000', { routine: 'elog_finish' })
    for (const stage of ['connect', 'statement', 'transaction', 'commit'] as const)
      expect(seen(error, stage)).toBe('INTERNAL refused')
  })

  test('retries a stale cached plan on a new connection', () => {
    const error = serverError('0A000', { routine: 'RevalidateCachedQuery' })
    expect(seen(error, 'statement')).toBe('STORE_BUSY notDone again discarded')
  })

  test('detects a crash and a lost prepared statement', () => {
    for (const code of ['57P02', '57P03'])
      expect(classifyError(serverError(code), SERVER, 'connect').isCrash).toBe(true)
    expect(classifyError(serverError('57P01'), SERVER, 'connect').isCrash).toBe(false)
    for (const code of ['26000', '42P05'])
      expect(classifyError(serverError(code), SERVER, 'statement').isUnnamedOnly).toBe(true)
  })

  test('does not leak parameter values into the error', () => {
    const secret = 's3cr3t'
    const more = { detail: `Key (a)=(${secret})`, hint: secret, where: secret, internalQuery: secret }
    const errors = [
      serverError('23505', more),
      Object.assign(serverError('22P02', { routine: 'pg_strtoint32', ...more }), { message: `invalid: "${secret}"` }),
    ]
    for (const error of errors) {
      const { error: known } = classifyError(error, SERVER, 'statement')
      const cause = known.cause as Error
      expect(JSON.stringify([known, known.message, known.stack, cause, cause.message, cause.stack])).not.toContain(
        secret,
      )
      expect(sqlStateOf(known)).toBe(sqlStateOf(error))
    }
  })
})

describe('driver and network errors', () => {
  test.each([
    ['Connection terminated unexpectedly', undefined, 'unknown'],
    ['read ECONNRESET', 'ECONNRESET', 'unknown'],
    ['write EPIPE', 'EPIPE', 'unknown'],
    ['Client has encountered a connection error and is not queryable', undefined, 'notDone'],
    ['Client was closed and is not queryable', undefined, 'notDone'],
  ])('%s', (message, code, outcome) => {
    const error = driverError(message, code)
    expect(seen(error, 'statement')).toBe(`STORE_UNAVAILABLE ${outcome} discarded`)
    expect(seen(error, 'commit')).toBe(`STORE_UNAVAILABLE ${outcome} discarded`)
    expect(seen(error, 'transaction')).toBe('STORE_UNAVAILABLE notDone discarded')
    expect(seen(error, 'connect')).toBe('STORE_UNAVAILABLE notDone discarded')
  })

  test('does not retry a missing password or an untrusted certificate', () => {
    const final = [
      driverError('SASL: SCRAM-SERVER-FIRST-MESSAGE: client password must be a string'),
      driverError('self-signed certificate', 'DEPTH_ZERO_SELF_SIGNED_CERT'),
      driverError("Hostname/IP does not match certificate's altnames", 'ERR_TLS_CERT_ALTNAME_INVALID'),
      driverError('The server does not support SSL connections'),
    ]
    for (const error of final) expect(seen(error, 'connect')).toBe('STORE_DENIED refused discarded')
  })

  test('a timeout has an unknown outcome only if a commit was possible', () => {
    expect(seen(timedOut(SERVER, 5, 'statement'), 'statement')).toBe('STORE_TIMEOUT unknown discarded')
    expect(seen(timedOut(SERVER, 5, 'commit'), 'commit')).toBe('STORE_TIMEOUT unknown discarded')
    expect(seen(timedOut(SERVER, 5, 'transaction'), 'transaction')).toBe('STORE_UNAVAILABLE notDone discarded')
  })

  test('reports the code of an AggregateError, which has no message', () => {
    const error = Object.assign(new AggregateError([], ''), { code: 'ECONNREFUSED' })
    expect(classifyError(error, SERVER, 'connect').error.message).toContain('ECONNREFUSED')
  })

  test('classifies a thrown value that is not an Error', () => {
    expect(seen('a word', 'statement')).toBe('STORE_UNAVAILABLE unknown discarded')
  })
})

test('recognises the codes with which poolers reject startup settings, and no others', () => {
  expect(isStartupRefused(Object.assign(serverError('08P01'), { message: 'unsupported startup parameter: jit' }))).toBe(
    true,
  )
  for (const code of ['0A000', '42704', '22023']) expect(isStartupRefused(serverError(code))).toBe(true)
  for (const code of ['08P01', '28P01', '53300']) expect(isStartupRefused(serverError(code))).toBe(false)
  expect(isStartupRefused(driverError('read ECONNRESET', 'ECONNRESET'))).toBe(false)
})
