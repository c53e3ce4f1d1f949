/** Tests how the lease thread gets the login of an application's pool. */
import { Pool } from 'pg'
import { expect, it } from 'vitest'
import { targetOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'

it("reads a pool's TLS key and password, which the driver hides", async () => {
  const ssl = { ca: 'ca', key: 'key', cert: 'cert' }
  const pool = new Pool({ host: 'h', port: 7, user: 'u', password: 's3cr3t', database: 'd', ssl })
  expect(structuredClone(targetOfPool(pool))).toMatchObject({
    target: { endpoints: [{ host: 'h', port: 7 }], user: 'u', password: 's3cr3t', database: 'd' },
    tls: { ca: 'ca', key: 'key', cert: 'cert' },
  })
  for (const config of [{ stream: () => {} }, { connectionString: 'postgres://h?unknown=1' }, { Client: class {} }]) {
    expect(targetOfPool(new Pool(config as never))).toBeNull()
  }
})
