/** Tests that the `jobs` view is readable for any job. Values that the server cannot represent are null. */
import { defineJob, handle, retry } from 'holdfast'
import { afterEach, expect, it } from 'vitest'
import { PostgresStage } from '../../../support/postgres/stage.ts'
import { postgresSchemaOf } from '../released/store.ts'

const stage = new PostgresStage()
afterEach(() => stage.clear())

const mail = defineJob<{ readonly to: string }>('mail', { queue: 'mail', retry: retry.none() })
const READ = `SELECT payload->>'to' AS to, metadata->>'of' AS of, last_failure->>'message' AS message
  FROM holdfast.jobs WHERE lane = 'mail' AND state = 'dlq' ORDER BY id`

it('a NUL character, a lone surrogate or an extreme timestamp does not break the view', async () => {
  const server = await stage.server()
  const database = await server.createDatabase()
  const url = server.urlOf({ database })
  // Start from the schema of an earlier release.
  await server.query(postgresSchemaOf('0.1.0'), [], { database })
  const hf = await stage.client(url)
  const shown = ['ada', '\u{1F600}', 'C:\\u0000', '\\\\ud800', '\u0001']
  const hidden = ['a\u0000b', '\ud800', '\\\udc00', '\\\\\u0000']
  const query = <Row>(text: string, values: unknown[] = []) => server.query<Row>(text, values, { database })
  for (const to of [...shown, ...hidden]) await hf.enqueue(mail, { to }, { metadata: { of: to } })
  await hf.runUntilEmpty({ handlers: [handle(mail, ({ to }) => Promise.reject(new Error(to)))] })
  // Lone surrogates in error messages are replaced before they are stored.
  const messageOf = (to: string) => (to.includes('\u0000') ? null : expect.any(String))
  expect(await query(READ)).toEqual([
    ...shown.map((to) => ({ to, of: to, message: to })),
    ...hidden.map((to) => ({ to: null, of: null, message: messageOf(to) })),
  ])

  for (const runAt of [new Date(-8.64e15), new Date(8.64e15)])
    await hf.enqueue('times', '\ud800', { runAt, deadline: new Date(8.64e15), queue: 'times' })
  await hf.enqueue('times', '\ud800', { deadline: new Date(-8.64e15), queue: 'times' })
  const years =
    "payload#>>'{}' AS text, extract(year FROM run_at)::integer AS run, extract(year FROM deadline_at)::integer AS deadline"
  expect(await query(`SELECT ${years} FROM holdfast.jobs WHERE lane = 'times' ORDER BY id`)).toEqual([
    { text: null, run: expect.any(Number), deadline: 275_760 },
    { text: null, run: 275_760, deadline: 275_760 },
    { text: null, run: expect.any(Number), deadline: null },
  ])
})
