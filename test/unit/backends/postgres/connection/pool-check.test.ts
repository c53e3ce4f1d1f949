/** Tests which of an application's pools cause a warning. No pool here connects. */
import { Socket } from 'node:net'
import { Pool, type PoolConfig } from 'pg'
import { expect, test } from 'vitest'
import { checkPool } from '#dist/src/backends/postgres/connection/pool-check.js'

function warningsFor(config: PoolConfig): string[] {
  const messages: string[] = []
  checkPool(new Pool(config), 'the server', (_, message) => messages.push(message))
  return messages
}

test.each([
  [{}, '{ connectionTimeoutMillis: 5000, keepAlive: true, keepAliveInitialDelayMillis: 10000 }'],
  [{ keepAlive: true, connectionTimeoutMillis: 0 }, '{ connectionTimeoutMillis: 5000 }'],
  [{ connectionTimeoutMillis: 1000 }, '{ keepAlive: true, keepAliveInitialDelayMillis: 10000 }'],
])('names the options that %o lacks', (config, missing) => {
  expect(warningsFor({ host: 'db', ...config })).toEqual([expect.stringContaining(missing)])
})

test.each([
  { host: 'db', keepAlive: true, connectionTimeoutMillis: 1000 },
  { host: '/run/postgresql' },
  { connectionString: '/run/postgresql shop' },
  { connectionString: 'socket:/run/postgresql?db=shop' },
  { connectionString: 'postgres://app@/shop?host=/run/postgresql' },
  { connectionString: 'postgres://app:secret@%2Frun%2Fpostgresql/shop' },
  { host: 'db', stream: () => new Socket() },
])('accepts %o', (config) => {
  expect(warningsFor(config)).toEqual([])
})

test('lets the connection string override the host, as the driver does', () => {
  expect(warningsFor({ host: '/run/postgresql', connectionString: 'postgres://db:5432/shop' })).toHaveLength(1)
})
