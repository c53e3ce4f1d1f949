/** Runs the `enqueueTx` suite with every supported PostgreSQL library. */
import { afterAll, beforeAll } from 'vitest'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { describeLibraries } from './library.suite.ts'
import { openDatabase } from './postgres-fixture.ts'
import { POSTGRES_LIBRARIES } from './postgres-libraries.ts'
import { describeOutsideWrites } from './postgres-outside-write.suite.ts'
import { describeSteps } from './postgres-step.suite.ts'

// Guarantees: T1.

let server: PostgresServer
let database: Awaited<ReturnType<typeof openDatabase>>

beforeAll(async () => {
  server = await PostgresServer.start()
  database = await openDatabase(server)
})

afterAll(async () => {
  await database.close()
  await server.stop()
})

describeLibraries('enqueueTx on PostgreSQL', POSTGRES_LIBRARIES, () => database.fixture())
describeOutsideWrites(() => database.fixture())
describeSteps(() => database.fixture())
