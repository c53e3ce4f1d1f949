/** Compares Holdfast's TLS settings with those of psql and pg, on a server with a self-signed certificate. */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { connect, defineJob, handle } from 'holdfast'
import { Client } from 'pg'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import { startNode } from '../../../support/cli.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { silent } from '../../../support/silent.ts'

// Guarantees: P19.

let offering: PostgresServer
let requiring: PostgresServer
beforeAll(async () => {
  offering = await PostgresServer.start({ tls: 'offered', password: 's3cr3t' })
  requiring = await PostgresServer.start({ tls: 'required', password: 's3cr3t' })
})
afterAll(() => Promise.all([offering, requiring].map((server) => server?.stop())))
afterEach(() => void vi.unstubAllEnvs())

/** Sets the variables and returns the URL. RIGHT stands for the server's certificate, and WRONG for another one. */
function prepare(server: PostgresServer, query: string, variables: string): string {
  const other = server === offering ? requiring : offering
  const withFiles = (text: string): string =>
    text.replace('RIGHT', server.certificatePath).replace('WRONG', other.certificatePath)
  vi.unstubAllEnvs()
  // psql looks for certificates in the home directory, and may run as another user.
  vi.stubEnv('HOME', server.folder)
  for (const [name, value] of new URLSearchParams(withFiles(variables))) vi.stubEnv(name, value)
  return query === '' ? server.url : `${server.url}?${withFiles(query)}`
}

const succeeds = (work: () => Promise<unknown>): Promise<boolean> =>
  work().then(
    () => true,
    () => false,
  )

const holdfastConnects = (url: string): Promise<boolean> =>
  succeeds(async () => (await connect(url, { logger: silent })).close())

const psqlConnects = (url: string): Promise<boolean> =>
  succeeds(() => offering.runTool('psql', ['--no-psqlrc', '--command=', url]))

const pgConnects = (connectionString: string): Promise<boolean> =>
  succeeds(async () => {
    const client = new Client({ connectionString })
    await client.connect()
    await client.end()
  })

const QUERIES = [
  '',
  'sslmode=require',
  'sslmode=verify-ca',
  'sslmode=verify-full',
  'sslmode=require&sslrootcert=WRONG',
  'sslmode=verify-full&sslrootcert=RIGHT',
  'sslmode=require&sslrootcert=system',
  'sslmode=require&channel_binding=require',
]

test.each([
  '',
  'PGSSLMODE=prefer',
  'PGSSLMODE=require',
  'PGSSLMODE=verify-full',
  'PGSSLROOTCERT=WRONG',
  'PGSSLMODE=verify-ca&PGSSLROOTCERT=WRONG',
  'PGSSLMODE=verify-full&PGSSLROOTCERT=RIGHT',
  'PGSSLMODE=verify-full&PGSSLROOTCERT=/nowhere',
])("with the variables '%s', Holdfast uses no connection that both psql and pg refuse", async (variables) => {
  const accepted: string[] = []
  for (const query of QUERIES) {
    const url = prepare(offering, query, variables)
    if (!(await holdfastConnects(url))) continue
    accepted.push(query)
    expect([query, (await pgConnects(url)) || (await psqlConnects(url))]).toEqual([query, true])
  }
  expect(accepted).toContain('sslmode=verify-full&sslrootcert=RIGHT')
})

test.each([
  ['sslmode=require&sslaccept=strict', ''],
  ['channel_binding=require', ''],
  ['gssencmode=require', ''],
  ['sslmode=require', 'PGCHANNELBINDING=require'],
])('?%s with the variables %j accepts only a trusted certificate', async (query, variables) => {
  expect(await holdfastConnects(prepare(offering, query, variables))).toBe(false)
  expect(await holdfastConnects(prepare(offering, `${query}&sslrootcert=RIGHT`, variables))).toBe(true)
})

test('sslmode=require checks the authority in ~/.postgresql/root.crt, as psql does', async () => {
  const withRoot = (trusted: PostgresServer, query: string): string => {
    const url = prepare(offering, query, '')
    const home = join(offering.folder, `home-${trusted.port}`)
    cpSync(trusted.certificatePath, join(home, '.postgresql/root.crt'))
    vi.stubEnv('HOME', home)
    return url
  }
  await expect(connect(withRoot(requiring, 'sslmode=require'), { logger: silent })).rejects.toThrow('root.crt')
  expect(await holdfastConnects(withRoot(offering, 'sslmode=require'))).toBe(true)
  for (const query of ['', 'sslmode=no-verify', 'sslmode=require&sslrootcert=RIGHT'])
    expect([query, await holdfastConnects(withRoot(requiring, query))]).toEqual([query, true])
})

test.each([
  ['Amazon RDS', 'sslmode=verify-full&sslrootcert=RIGHT', ''],
  ['Supabase', 'sslmode=require', ''],
  ['Heroku', '', 'PGSSLMODE=require'],
  ['the Cloud SQL proxy', 'sslmode=disable', 'PGSSLMODE=verify-full&PGSSLNEGOTIATION=direct'],
])('a URL for %s runs a job', async (_, query, variables) => {
  const server = query === 'sslmode=disable' ? offering : requiring
  const hf = await connect(prepare(server, query, variables), { logger: silent })
  try {
    const task = defineJob<null, string>('task')
    await hf.worker({ handlers: [handle(task, () => 'done')] })
    expect(await (await hf.enqueue(task, null)).result()).toBe('done')
  } finally {
    await hf.close()
  }
})

test('the URLs for RDS Proxy, Neon and Heroku connect if the authority is public', async () => {
  const urls = ['sslmode=verify-full', 'sslmode=require', 'sslmode=require&channel_binding=require'].flatMap(
    (query) => {
      const url = `${requiring.url}?${query}`
      return [url, `${url}&pooler=transaction&listen=${encodeURIComponent(url)}`]
    },
  )
  const script = `
    import { connect } from '${import.meta.resolve('#dist/src/index.js')}'
    for (const url of ${JSON.stringify(urls)}) await (await connect(url)).close()`
  // Node reads this variable only when it starts.
  const env = { NODE_EXTRA_CA_CERTS: requiring.certificatePath }
  expect(await startNode(['--input-type=module', '-e', script], { env }).ended).toMatchObject({ code: 0 })
})

test('PGPORT leads to the server if the URL has no port', async () => {
  const url = prepare(offering, '', `PGPORT=${offering.port}`).replace(`:${offering.port}`, '')
  expect(await holdfastConnects(url)).toBe(true)
})
