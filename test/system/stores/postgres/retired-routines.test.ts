/** Tests the functions that this release no longer calls, on new and on upgraded stores. */
import { pathToFileURL } from 'node:url'
import * as current from 'holdfast'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { PREVIOUS, RELEASES } from '../../../released/releases.mjs'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { postgresSchemaOf } from '../released/store.ts'
import { useRelease } from '../released/use-release.ts'

const previousDist = useRelease(PREVIOUS.version)
let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start()
  await server.query('CREATE ROLE app')
})
afterAll(() => server.stop())

test.each([
  { name: 'a new store', schema: '' },
  ...RELEASES.map(({ version }) => ({ name: `a store of ${version}`, schema: postgresSchemaOf(version) })),
])('$name accepts limits, and the grants of the previous release', async ({ schema }) => {
  const database = await server.createDatabase()
  const url = server.urlOf({ database })
  await server.query(schema, [], { database })
  const hf = await current.connect(url)
  onTestFinished(() => hf.close())
  await hf.setPolicy('mail', { maxInFlight: 1 })
  expect(await hf.policy('mail')).toMatchObject({ maxInFlight: 1 })

  const previous: typeof current = await import(pathToFileURL(`${previousDist()}/src/index.js`).href)
  expect(await previous.migrate(url, { role: 'app' })).toMatchObject({ migrations: [] })
})
