/** Tests parsing and validation of PostgreSQL URLs and pool options. */
import { Client, Pool } from 'pg'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { isPostgresPool, locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import { serverOf } from '#dist/src/backends/postgres/connection/location.js'
import { isPostgresUrl, parsePostgresUrl, parseTarget } from '#dist/src/backends/postgres/connection/url.js'

const NO_TLS = { mode: 'disable', rootFile: undefined, certificateFile: undefined, keyFile: undefined }
const TARGET = {
  endpoints: [{ host: 'h', port: 5432 }],
  database: undefined,
  user: undefined,
  password: undefined,
  tls: NO_TLS,
  applicationName: 'holdfast',
}
const STORE = {
  kind: 'url',
  schema: 'holdfast',
  isPooled: false,
  isMigrating: true,
  isNotifying: true,
  connections: 4,
  listen: undefined,
}

describe('a URL', () => {
  test.each([
    ['postgres://h', {}],
    ['postgresql://h/', {}],
    ['POSTGRES://h:7/db', { endpoints: [{ host: 'h', port: 7 }], database: 'db' }],
    ['postgres://h/my%2Fdb', { database: 'my/db' }],
    ['postgres://[::1]:7000', { endpoints: [{ host: '::1', port: 7000 }] }],
    ['postgres://u@h', { user: 'u' }],
    ['postgres://u:@h', { user: 'u' }],
    ['postgres://us%2Fer:p%40s:s@h', { user: 'us/er', password: 'p@s:s' }],
    ['postgres://u:p@ss/w@h/db', { user: 'u', password: 'p@ss/w', database: 'db' }],
    [
      'postgres://a:1,b,[::2]:3/db?target_session_attrs=read-write',
      {
        database: 'db',
        endpoints: [
          { host: 'a', port: 1 },
          { host: 'b', port: 5432 },
          { host: '::2', port: 3 },
        ],
      },
    ],
    ['postgres://%2Fvar%2Frun:7/db', { endpoints: [{ host: '/var/run', port: 7 }], database: 'db' }],
    ['postgres:///db?host=/var/run&port=7', { endpoints: [{ host: '/var/run', port: 7 }], database: 'db' }],
    [
      'postgres://u:p@/db?host=/x',
      { endpoints: [{ host: '/x', port: 5432 }], user: 'u', password: 'p', database: 'db' },
    ],
    ['postgres://h?application_name=a+b%20c', { applicationName: 'a+b c' }],
    ['postgres://h/db/', { database: 'db' }],
    ['postgres://h?sslmode=disable', {}],
    ['postgres://h?sslmode=require&channel_binding=require', { tls: { ...NO_TLS, mode: 'verify-full' } }],
    ['postgres://h?sslmode=require&channel_binding=prefer', { tls: { ...NO_TLS, mode: 'require' } }],
    ['postgres://h?sslaccept=strict', { tls: { ...NO_TLS, mode: 'verify-full' } }],
    ['postgres://h?sslmode=disable&sslaccept=strict', {}],
    ['postgres://h?sslmode=verify-ca', { tls: { ...NO_TLS, mode: 'verify-full' } }],
    ['postgres://h?sslmode=require&sslrootcert=system', { tls: { ...NO_TLS, mode: 'verify-full' } }],
    ['postgres://h?sslnegotiation=direct', { tls: { ...NO_TLS, mode: 'verify-full', isDirect: true } }],
    ['postgres://h?sslmode=no-verify', { tls: { ...NO_TLS, mode: 'require' } }],
    ['postgres://h?ssl=true', { tls: { ...NO_TLS, mode: 'verify-full' } }],
    ['postgres://h?ssl=false&connect_timeout=10&supa=base-pooler.x&options=', {}],
    ['postgres://h?options=endpoint%3Dep-a-1', { options: 'endpoint=ep-a-1' }],
    ['postgres://h?options=-c%20search_path%3Dx', { options: '-c search_path=x' }],
    ['postgres://h?options=-c+a=1%2B1&application_name=a+b', { options: '-c a=1+1', applicationName: 'a+b' }],
    ['postgres://h?sslmode=require', { tls: { ...NO_TLS, mode: 'require' } }],
    ['postgres://h?sslmode=require&sslrootcert=/c', { tls: { ...NO_TLS, mode: 'verify-ca', rootFile: '/c' } }],
    ['postgres://h?sslmode=verify-full&sslrootcert=system', { tls: { ...NO_TLS, mode: 'verify-full' } }],
    [
      'postgres://h?sslmode=verify-ca&sslrootcert=/r&sslcert=/c&sslkey=/k',
      { tls: { mode: 'verify-ca', rootFile: '/r', certificateFile: '/c', keyFile: '/k' } },
    ],
  ])('parses %s', (url, expected) => {
    expect(isPostgresUrl(url)).toBe(true)
    expect(parsePostgresUrl(url)).toEqual({ ...STORE, target: { ...TARGET, ...expected } })
    expect(parseTarget(url)).toEqual({ ...TARGET, ...expected })
  })

  test.each([
    ['schema=Jobs_2-b', { schema: 'Jobs_2-b' }],
    ['pooler=transaction', { isPooled: true }],
    ['migrate=off&notify=off', { isMigrating: false, isNotifying: false }],
    ['migrate=on&notify=on', {}],
    ['connections=100', { connections: 100 }],
    ['listen=off', { listen: null }],
    ['pgbouncer=true&connection_limit=1&pool_timeout=0', { isPooled: true, connections: 1 }],
    ['connection_limit=500&connections=7', { connections: 7 }],
    ['schema=public', { schema: 'holdfast', earlierSchema: 'public' }],
  ])('parses the parameters %s', (query, expected) => {
    expect(parsePostgresUrl(`postgres://h?${query}`)).toEqual({ ...STORE, target: TARGET, ...expected })
  })

  test('the listen URL inherits omitted settings from the main URL', () => {
    const first = 'postgres://u:p@pooler:6543/db?sslmode=require&listen='
    const listen = (url: string) => parsePostgresUrl(first + encodeURIComponent(url)).listen
    const direct = { ...TARGET, endpoints: [{ host: 'direct', port: 5432 }], user: 'u', password: 'p', database: 'db' }
    const tls = { ...NO_TLS, mode: 'require' }
    expect(listen('postgres://direct')).toEqual({ ...direct, tls })
    expect(listen('postgres://direct?sslnegotiation=postgres')).toEqual({ ...direct, tls })
    expect(listen('postgres://u@direct')).toEqual({ ...direct, tls })
    expect(listen('postgres://other@direct/x')).toEqual({
      ...direct,
      user: 'other',
      password: undefined,
      database: 'x',
      tls,
    })
    expect(listen('postgres://direct?sslmode=disable')).toEqual(direct)
  })

  test('the listen URL inherits options, except the words that route to the first host', () => {
    const first = 'postgres://pooler?options=endpoint%3Dep-a-pooler%20-c%20role%3Dapp&listen='
    const optionsOf = (url: string) => parsePostgresUrl(first + encodeURIComponent(url)).listen?.options
    expect(optionsOf('postgres://direct')).toBe('-c role=app')
    expect(optionsOf('postgres://direct?options=endpoint%3Dep-a')).toBe('endpoint=ep-a')
    expect(optionsOf('postgres://direct?options=')).toBeUndefined()
  })

  test.each([
    'postgres://',
    'postgres:///db',
    'postgres://h:0',
    'postgres://h:65536',
    'postgres://h:x',
    'postgres://h,',
    'postgres://a b',
    'postgres://h/a/b',
    'postgres://h/a#b',
    'postgres://u:p#w@h',
    'postgres://u:100%@h',
    'postgres://:p@h',
    'postgres://u:%00@h',
    'postgres://h/%00',
    'postgres://h?nope=1',
    'postgres://h?password=x',
    'postgres://h?constructor=1',
    'postgres://h?schema=a&schema=b',
    'postgres://h?schema=',
    'postgres://h?schema=1a',
    'postgres://h?schema=a"b',
    'postgres://h?schema=pg_jobs',
    'postgres://h?schema=information_schema',
    `postgres://h?schema=${'a'.repeat(64)}`,
    'postgres://h?pooler=statement',
    'postgres://h?migrate=no',
    'postgres://h?notify=',
    'postgres://h?connections=0',
    'postgres://h?batch_lease=off',
    'postgres://h?connections=101',
    'postgres://h?connections=1e2',
    'postgres://h?listen=redis%3A%2F%2Fh',
    'postgres://h?listen=postgres%3A%2F%2Fh%3Fschema%3Da',
    'postgres://h?host=/x',
    'postgres://h?port=7',
    'postgres:///db?host=',
    'postgres://h?application_name=',
    `postgres://h?application_name=${'a'.repeat(64)}`,
    'postgres://h?sslmode=allow',
    'postgres://h?sslmode=prefer',
    'postgres://h?sslmode=yes',
    'postgres://h?channel_binding=required',
    'postgres://h?sslmode=disable&channel_binding=require',
    'postgres://h?sslmode=disable&sslnegotiation=direct',
    'postgres://h?ssl=maybe',
    'postgres://h?options=-c%20a%3D%00',
    'postgres://h?connection_limit=none',
    'postgres://h?sslrootcert=/c',
    'postgres://h?sslmode=require&sslcert=/c',
    'postgres://h?sslmode=require&sslrootcert=',
    'postgres:///db?host=/x&sslmode=require',
    'postgres://h?target_session_attrs=any',
  ])('rejects %s', (url) => {
    expect(() => parsePostgresUrl(url)).toThrow(expect.objectContaining({ code: 'INVALID_URL' }))
  })

  test('names an unknown parameter and lists the valid ones', () => {
    expect(() => parsePostgresUrl('postgres://h?tls=true')).toThrow(
      /unknown parameter 'tls'; valid parameters are .*sslmode/,
    )
  })

  test('never leaks the password into an error', () => {
    const secret = 's3cr3t'
    for (const password of [
      secret,
      `?${secret}`,
      `a?${secret}=b`,
      `/${secret}`,
      `#${secret}`,
      `%${secret}`,
      `[${secret}`,
    ]) {
      for (const rest of ['h:x', 'h?nope=1', 'h/a/b', '', `h?listen=postgres://u:${secret}@x:y`]) {
        let said = ''
        try {
          parsePostgresUrl(`postgres://u:${password}@${rest}`)
        } catch (error) {
          said = JSON.stringify([String(error), error])
        }
        expect(said).not.toContain(secret)
      }
    }
    const { target } = parsePostgresUrl(`postgres://u:${secret}@a,b:1/db`)
    expect(serverOf(target)).toBe('a:5432, b:1, database db')
  })
})

describe('an environment variable', () => {
  afterEach(() => void vi.unstubAllEnvs())
  function targetOf(url: string, env: Readonly<Record<string, string>>) {
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value)
    return parseTarget(url)
  }

  test.each([
    ['', { PGSSLMODE: 'verify-full', PGSSLROOTCERT: '/r' }, { mode: 'verify-full', rootFile: '/r' }],
    ['sslmode=require', { PGSSLMODE: 'disable', PGSSLROOTCERT: '/r' }, { mode: 'verify-ca', rootFile: '/r' }],
    ['sslmode=require', { PGSSLMODE: 'nonsense' }, { mode: 'require' }],
    ['sslmode=no-verify', { PGSSLROOTCERT: '/r' }, { mode: 'require' }],
    ['sslrootcert=/u', { PGSSLMODE: 'verify-ca', PGSSLROOTCERT: '/r' }, { mode: 'verify-ca', rootFile: '/u' }],
    ['sslmode=disable', { PGSSLROOTCERT: 'system', PGCHANNELBINDING: 'require' }, {}],
    ['sslnegotiation=postgres', { PGSSLMODE: 'require' }, { mode: 'require' }],
    ['channel_binding=require', { PGSSLMODE: 'disable' }, { mode: 'verify-full' }],
    ['', { PGCHANNELBINDING: 'require' }, { mode: 'verify-full' }],
    ['', { PGSSLMODE: 'prefer', PGSSLROOTCERT: '/r', PGSSLCERT: '/c' }, {}],
    ['sslmode=require', { PGSSLCERT: '/c' }, { mode: 'require' }],
    ['sslmode=require&sslcert=/c', { PGSSLKEY: '/k' }, { mode: 'require', certificateFile: '/c', keyFile: '/k' }],
  ])('supplies the TLS settings that ?%s omits: %j', (query, env, tls) => {
    expect(targetOf(`postgres://h?${query}`, env).tls).toEqual({ ...NO_TLS, ...tls })
  })

  test('supplies the port of each host that has none', () => {
    const { endpoints, variables } = targetOf('postgres://a:1,b', { PGPORT: '7' })
    expect([endpoints.map(({ port }) => port), variables]).toEqual([[1, 7], ['PGPORT']])
    expect(targetOf('postgres:///db?host=/x', { PGPORT: '7' }).endpoints).toEqual([{ host: '/x', port: 7 }])
    expect(targetOf('postgres://h:5432', { PGPORT: 'nonsense' })).toEqual(TARGET)
  })

  test.each(['PGPORT', 'PGSSLMODE', 'PGCHANNELBINDING', 'PGSSLNEGOTIATION'])('%s is rejected by name', (name) => {
    expect(() => targetOf('postgres://h', { [name]: 'verify_full' })).toThrow(`the environment variable ${name}`)
  })
})

describe("an application's pool", () => {
  const pool = new Pool({ host: 'h', password: 's3cr3t' })

  test('is detected by its shape', () => {
    expect(isPostgresPool(pool)).toBe(true)
    for (const other of [new Client(), {}, null, 'postgres://h', { options: {}, duplicate: () => {} }])
      expect(isPostgresPool(other)).toBe(false)
  })

  test('takes options that match the URL parameters', () => {
    const plain = {
      kind: 'pool',
      pool,
      schema: 'holdfast',
      isPooled: false,
      isMigrating: true,
      isNotifying: true,
    }
    expect(locationOfPool(pool)).toEqual({ ...plain, listen: undefined })
    expect(
      locationOfPool(pool, { schema: 'jobs', pooler: 'transaction', listen: false, notify: false, migrate: false }),
    ).toEqual({ ...plain, schema: 'jobs', isPooled: true, isMigrating: false, isNotifying: false, listen: null })
    expect(() => locationOfPool(pool, { batchLease: false })).toThrow('batchLease')
    expect(locationOfPool(pool, { listen: 'postgres://h' }).listen).toEqual(TARGET)
  })

  test.each([
    [{ schema: 'a b' }, 'schema'],
    [{ schema: 7 }, 'schema'],
    [{ pooler: 'session' }, 'pooler'],
    [{ notify: 'off' }, 'notify'],
    [{ migrate: 0 }, 'migrate'],
    [{ listen: 'off' }, 'listen'],
    [{ connections: 7 }, 'connections'],
  ])('rejects the options %o', (options, field) => {
    expect(() => locationOfPool(pool, options as never)).toThrow(
      expect.objectContaining({ code: 'INVALID_ARGUMENT', details: expect.objectContaining({ field }) }),
    )
  })
})
