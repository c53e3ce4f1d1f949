/** Tests that the TLS that `PGSSLMODE` asks for is used by every connection, and is never weakened. */
import { once } from 'node:events'
import { type AddressInfo, createConnection, createServer, type Socket } from 'node:net'
import { connect, defineJob, type Holdfast, handle, migrate } from 'holdfast'
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { runCli, temporaryFolder } from '../../../support/cli.ts'
import { eventually } from '../../../support/event.ts'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { failureOf } from '../../../support/failure-of.ts'
import { freePort } from '../../../support/servers/free-port.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { silent } from '../../../support/silent.ts'

// Guarantees: P19.

let offering: PostgresServer
let requiring: PostgresServer
let plain: PostgresServer
beforeAll(async () => {
  offering = await PostgresServer.start({ tls: 'offered' })
  requiring = await PostgresServer.start({
    tls: 'required',
    password: 's3cr3t',
    settings: { log_statement: 'all', log_line_prefix: '%a ' },
  })
  plain = await PostgresServer.start()
})
afterAll(() => Promise.all([offering, requiring, plain].map((server) => server?.stop())))
afterEach(() => void vi.unstubAllEnvs())

function setVariables(mode: string, root = ''): void {
  vi.stubEnv('PGSSLMODE', mode)
  vi.stubEnv('PGSSLROOTCERT', root)
}

let clients = 0

/** Connects under a new application name, by which `sessionsOn` finds the client's sessions. */
async function open(url: string) {
  const name = `client${++clients}`
  const hf = await connect(`${url}${url.includes('?') ? '&' : '?'}application_name=${name}`, { logger: silent })
  onTestFinished(() => hf.close())
  // Later connections must not depend on the variables, and the test's own `pg` clients would read them.
  vi.unstubAllEnvs()
  const sessionsOn = (server: PostgresServer) =>
    server.query<{ ssl: boolean; name: string }>(
      `SELECT ssl, application_name AS name FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)
       WHERE application_name IN ('${name}', '${name} leases', '${name}-listen')`,
    )
  const expectTls = (server: PostgresServer, isEncrypted: boolean) =>
    expectEventually(async () => [...new Set((await sessionsOn(server)).map(({ ssl }) => ssl))]).toEqual([isEncrypted])
  return { hf, name, sessionsOn, expectTls }
}

const startWorker = (hf: Holdfast) => hf.worker({ handlers: [handle(defineJob('task'), () => '')] })

type Treatment = 'forward' | 'close' | 'decline'
const SSL_REQUEST = 80_877_103

/** A proxy that treats each connection by whether it asks for TLS. `requests` records that for each one. */
async function proxyTo(server: PostgresServer, treat: (isTls: boolean, index: number) => Treatment, folder?: string) {
  const requests: boolean[] = []
  const sockets = new Set<Socket>()
  const track = (socket: Socket): Socket => {
    sockets.add(socket)
    return socket.on('error', () => {})
  }
  const proxy = createServer((socket) => {
    track(socket).once('data', (first: Buffer) => {
      const isTls = first.readInt32BE(4) === SSL_REQUEST
      const treatment = treat(isTls, requests.push(isTls) - 1)
      if (treatment === 'close') socket.destroy()
      else if (treatment === 'decline') socket.write('N')
      else {
        const upstream = track(createConnection(server.port, '127.0.0.1'))
        upstream.write(first)
        socket.pipe(upstream).pipe(socket)
      }
    })
  })
  await once(
    proxy.listen(folder === undefined ? { port: 0, host: '127.0.0.1' } : { path: `${folder}/.s.PGSQL.5432` }),
    'listening',
  )
  const cut = (): void => {
    for (const socket of sockets) socket.destroy()
  }
  onTestFinished(() => {
    proxy.close()
    cut()
  })
  return { url: server.urlOf({ port: (proxy.address() as AddressInfo).port }), requests, cut }
}

/** Returns the encoded folder of a Unix socket that leads to the server. */
async function socketTo(server: PostgresServer): Promise<string> {
  const folder = temporaryFolder()
  await proxyTo(server, () => 'forward', folder)
  return encodeURIComponent(folder)
}

describe('a URL that says nothing about TLS', () => {
  test.each(['require', 'no-verify', 'verify-ca', 'verify-full'])('uses TLS with PGSSLMODE=%s', async (mode) => {
    setVariables(mode, mode.startsWith('verify') ? offering.certificatePath : '')
    const { expectTls } = await open(offering.url)
    await expectTls(offering, true)
  })

  test.each(['', 'disable', 'allow', 'prefer'])("connects without TLS with PGSSLMODE='%s'", async (mode) => {
    setVariables(mode, '/nowhere')
    const { expectTls } = await open(offering.url)
    await expectTls(offering, false)
  })

  test('ignores the variable on a Unix socket', async () => {
    setVariables('require')
    const { expectTls } = await open(`postgres://holdfast@/postgres?host=${await socketTo(offering)}`)
    await expectTls(offering, false)
  })

  test('connects through a Unix socket in a list of hosts', async () => {
    setVariables('require')
    const hosts = `127.0.0.1:${await freePort()},${await socketTo(plain)}`
    await (await open(`postgres://holdfast@${hosts}/postgres`)).expectTls(plain, false)
  })

  test('uses TLS on the second host if the first is down', async () => {
    setVariables('require')
    const hosts = `127.0.0.1:${await freePort()},localhost:${offering.port}`
    await (await open(`postgres://holdfast@${hosts}/postgres`)).expectTls(offering, true)
  })

  test('uses TLS if the server is down at first', async () => {
    const { url } = await proxyTo(offering, (_, index) => (index < 2 ? 'close' : 'forward'))
    setVariables('require')
    await (await open(url)).expectTls(offering, true)
  })
})

test.each(['sslmode=disable', 'ssl=false'])('%s in the URL overrides the variable', async (parameter) => {
  setVariables('require')
  const { expectTls } = await open(`${offering.url}?${parameter}`)
  await expectTls(offering, false)
})

describe('a failed connect names the variable', () => {
  test.each([
    ['the server has no TLS', 'require', () => plain.url, () => '', 'does not support'],
    ['the authority is unknown', 'verify-full', () => offering.url, () => '', 'unknown authority'],
    ['the root is for another server', 'require', () => offering.url, () => requiring.certificatePath, 'certificate'],
    ['the root is missing', 'verify-ca', () => offering.url, () => '/nowhere', 'cannot read'],
    [
      'the certificate is for another host name',
      'verify-full',
      () => offering.url.replace('localhost', '127.0.0.1'),
      () => offering.certificatePath,
      'another host name',
    ],
  ])('if %s', async (_, mode, url, root, cause) => {
    setVariables(mode, root())
    for (const call of [connect, migrate])
      expect((await failureOf(call(url()))).message).toMatch(new RegExp(`${cause}.*PGSSLMODE`))
  })

  test('if the server closes each connection that asks for TLS', async () => {
    const { url, requests } = await proxyTo(offering, (isTls) => (isTls ? 'close' : 'forward'))
    setVariables('require')
    expect((await failureOf(connect(url, { callDeadline: 200 }))).message).toContain('PGSSLMODE')
    expect(requests).not.toContain(false)
  })

  test.each(['doctor', 'move'])('in holdfast %s', async (command) => {
    const source = `sqlite:${temporaryFolder()}/jobs.db`
    await migrate(source)
    const flags = command === 'move' ? ['--url', source, '--to', offering.url, '--dry-run'] : ['--url', offering.url]
    const { code, stdout, stderr } = await runCli([command, ...flags], { env: { PGSSLMODE: 'verify-full' } })
    expect(code).not.toBe(0)
    expect(stdout + stderr).toMatch(/unknown authority.*PGSSLMODE/s)
  })
})

describe('the mode', () => {
  test('holds for migrations, LISTEN and the lease thread', async () => {
    const url = requiring.urlOf({ database: await requiring.createDatabase() })
    setVariables('require')
    await migrate(`${url}?schema=by_command`)
    const { hf, name, sessionsOn } = await open(url)
    await startWorker(hf)
    // The server accepts only TLS, so each session that exists is encrypted.
    await eventually(
      async () => (await sessionsOn(requiring)).some((each) => each.name.endsWith('leases')),
      'the thread',
    )
    await eventually(async () => new RegExp(`^${name} .*LISTEN`, 'm').test(await requiring.log()), 'LISTEN')
  })

  test('is not downgraded when the server stops offering TLS', async () => {
    let hasTls = true
    const proxy = await proxyTo(offering, (isTls) => (isTls && !hasTls ? 'decline' : 'forward'))
    setVariables('require')
    const { hf } = await open(proxy.url)
    const worker = await startWorker(hf)
    const earlier = proxy.requests.length
    hasTls = false
    proxy.cut()
    await eventually(
      async () => (await failureOf(hf.enqueue(defineJob('task'), null))).code === 'STORE_DENIED',
      'the refusal',
    )
    hasTls = true
    await (await hf.enqueue(defineJob('task'), null)).result()
    await worker.stop()
    expect(proxy.requests.slice(earlier)).not.toContain(false)
  })

  test('holds for a listen URL whose server has no TLS', async () => {
    const proxy = await proxyTo(offering, (isTls) => (isTls ? 'decline' : 'forward'))
    setVariables('require')
    const { hf } = await open(offering.urlOf({ parameters: { listen: proxy.url } }))
    await startWorker(hf)
    await eventually(() => proxy.requests.length > 1, 'a second try')
    expect(proxy.requests).not.toContain(false)
  })
})
