/**
 * Tests how clients follow the Sentinels. No old primary in these tests is ever demoted, so a client gets no error from
 * it, and can only leave it because a Sentinel says so.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { inspect } from 'node:util'
import { connect, defineJob, type Holdfast, handle } from 'holdfast'
import { Redis, type RedisOptions } from 'ioredis'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { block } from '../../../support/block.mjs'
import { runInProcess } from '../../../support/cli.ts'
import { eventually, gate, rejection, retryUntil, within } from '../../../support/event.ts'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { RedisStage } from '../../../support/redis/stage.ts'
import { writeCertificate } from '../../../support/servers/certificate.ts'
import { freePort } from '../../../support/servers/free-port.ts'
import type { FaultProxy } from '../../../support/servers/proxy.ts'
import { RedisSentinels } from '../../../support/servers/redis-sentinel.ts'
import type { RedisServer, RedisServerOptions } from '../../../support/servers/redis-server.ts'

// Guarantees: D14.

const stage = new RedisStage()
afterEach(() => stage.clear())

const task = defineJob<string>('task')

const urlOf = (sentinels: readonly { readonly port: number }[], name = 'main'): string =>
  `redis+sentinel://${sentinels.map(({ port }) => `127.0.0.1:${port}`).join(',')}/${name}`

/** Returns the names of Holdfast's connections in a reply of CLIENT LIST. */
const namesIn = (clients: unknown): string[] => String(clients).match(/(?<= name=)holdfast\S*/g) ?? []
const connectionsTo = async (server: RedisServer): Promise<string[]> => namesIn(await server.command('CLIENT', 'LIST'))

/** Sends a command while the event loop stays blocked. */
const blockingCommand = ({ port }: RedisServer, ...args: string[]): string =>
  execFileSync('redis-cli', ['-h', '127.0.0.1', '-p', String(port), ...args], { encoding: 'utf8' })

/** Blocks the event loop until `isOver` returns true. No test timeout can interrupt that, so it limits its checks. */
function blockAtMost(isOver: () => boolean): void {
  for (let checks = 1; !isOver(); checks += 1) {
    if (checks === 250) throw new Error(`still false: ${isOver}`)
    block(100)
  }
}

async function expectStoredOn(server: RedisServer, hf: Holdfast): Promise<void> {
  const { id } = await retryUntil(() => hf.enqueue(task, 'probe'), 'an enqueue')
  const direct = await stage.client(server.url)
  expect(await direct.get(id)).not.toBeNull()
  await direct.close()
}

describe('a planned failover', () => {
  async function startGroup() {
    const group = await RedisSentinels.start({ downAfterMs: 30_000 })
    stage.defer(() => group.stop())
    const [old, next] = group.servers as [RedisServer, RedisServer]
    await old.command('ACL', 'SETUSER', 'default', '-slaveof', '-replicaof')
    // With the helper's short periods, a busy machine makes the Sentinels undo a promotion.
    for (const sentinel of group.sentinels) {
      await sentinel.command('SENTINEL', 'DEBUG', 'PUBLISH-PERIOD', 2_000)
      await sentinel.command('SENTINEL', 'SET', group.name, 'failover-timeout', 60_000)
    }
    const [leader] = group.sentinels as [RedisServer]
    /** Blocks until a Sentinel reports the new primary. A failover is refused until the replica is known to be healthy. */
    const failOver = () =>
      blockAtMost(() => {
        const ask = (command: string) => blockingCommand(leader, 'SENTINEL', command, group.name)
        if (ask('GET-MASTER-ADDR-BY-NAME').includes(`\n${next.port}\n`)) return true
        if (!ask('MASTER').includes('failover_in_progress') && ask('MASTER').includes(`\n${old.port}\n`))
          ask('FAILOVER')
        return false
      })
    return { group, old, next, failOver, url: urlOf(group.sentinels, group.name) }
  }

  it('moves every connection of a worker to the new primary', async () => {
    const { old, next, failOver, url } = await startGroup()
    const hf = await stage.client(url)
    await hf.worker({ handlers: [handle(task, (text) => text)], poll: '1h' })
    await (await hf.enqueue(task, 'before')).result()
    failOver()
    // The lease thread asks the Sentinels only when it renews.
    await expectEventually(async () => (await connectionsTo(old)).filter((name) => !name.endsWith(':leases'))).toEqual(
      [],
    )
    const producer = await stage.client(next.url)
    expect(await (await producer.enqueue(task, 'after')).result()).toBe('after')
    expect(await old.command('ROLE')).toContain('master')
  })

  it('stores the first enqueue after a blocked event loop on the new primary', async () => {
    const { group, next, failOver, url } = await startGroup()
    const hf = await stage.client(url)
    await hf.enqueue(task, 'before')
    block(2_000)
    failOver()
    const isKnownTo = (sentinel: RedisServer) =>
      blockingCommand(sentinel, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', group.name).includes(`\n${next.port}\n`)
    blockAtMost(() => group.sentinels.every(isKnownTo))
    const { id } = await hf.enqueue(task, 'after')
    expect(await (await stage.client(next.url)).get(id)).not.toBeNull()
  })

  it('renews a lease on the new primary while the event loop is blocked', async () => {
    const { old, next, failOver, url } = await startGroup()
    const hf = await stage.client(url)
    const expiryOnNext = () => {
      const leases = blockingCommand(next, 'KEYS', '*:leases').trim()
      return Number(blockingCommand(next, 'ZRANGE', leases, '0', '0', 'WITHSCORES').split('\n')[1] ?? 0)
    }
    const finished = gate()
    let outcome = 'not run'
    const handler = handle(task, () => {
      try {
        // A failover loses a claim that has not been replicated.
        blockAtMost(() => expiryOnNext() > 0)
        failOver()
        const replicated = expiryOnNext()
        blockAtMost(() => expiryOnNext() > replicated)
        outcome = 'renewed'
      } catch (error) {
        outcome = `${error}\n${blockingCommand(next, 'CLIENT', 'LIST')}`
      } finally {
        finished.open()
      }
    })
    await hf.worker({ handlers: [handler], lease: '3s' })
    await eventually(
      async () => (await connectionsTo(old)).some((name) => name.endsWith(':leases')),
      'the lease thread',
    )
    await hf.enqueue(task, 'blocks')
    await within(finished.passed, 'the handler')
    expect(outcome).toBe('renewed')
  })
})

/** Starts a Sentinel with a fixed view. Sentinels of servers that do not replicate never meet. */
function sentinelOf({ port }: { readonly port: number }, epoch: number, options: RedisServerOptions = {}) {
  const view = [`sentinel monitor main 127.0.0.1 ${port} 9`, `sentinel config-epoch main ${epoch}`]
  return stage.server({ ...options, config: [...view, ...(options.config ?? [])], args: ['--sentinel'] })
}

/** Starts a Sentinel that has seen a failover. It neither demotes the old primary nor tells that server's Sentinels. */
function sentinelAfterFailover(old: RedisServer, next: RedisServer) {
  const muted = ['SLAVEOF', 'PUBLISH', 'SUBSCRIBE', 'CLIENT'].map((name) => `sentinel rename-command main ${name} NONE`)
  return sentinelOf(next, 1, { config: [`sentinel known-replica main 127.0.0.1 ${old.port}`, ...muted] })
}

/** Waits until the client has tried this Sentinel several more times. */
async function isAskedAgain({ counters }: FaultProxy, counter: 'replies' | 'accepted' | 'refused'): Promise<void> {
  const before = counters[counter]
  await eventually((see) => see(counters[counter]) >= before + (counter === 'replies' ? 5 : 2), 'more polls')
}

const connectionIds = async (server: RedisServer) =>
  String(await server.command('CLIENT', 'LIST')).match(/^id=\d+(?=.* name=holdfast)/gm)

describe('Sentinels that disagree', () => {
  /** The first Sentinel is behind, and the second knows the new primary. */
  async function startSplit() {
    const [old, next] = await Promise.all([stage.server(), stage.server()])
    const [behind, current] = [
      await stage.proxy(await sentinelOf(old, 0)),
      await stage.proxy(await sentinelAfterFailover(old, next)),
    ]
    return { old, next, behind, current, url: urlOf([behind, current]) }
  }

  it('connects to the primary with the highest epoch', async () => {
    const { next, url } = await startSplit()
    await expectStoredOn(next, await stage.client(url))
  })

  it('leaves a working primary when only one Sentinel knows of a newer one', async () => {
    const { old, next, current, url } = await startSplit()
    current.set('refuse')
    const hf = await stage.client(url)
    await expectStoredOn(old, hf)
    current.set('pass')
    await expectEventually(() => connectionsTo(old)).toEqual([])
    await expectStoredOn(next, hf)
  })

  it('ignores a higher epoch from the Sentinel of another deployment', async () => {
    const [own, other] = await Promise.all([stage.server(), stage.server()])
    const foreign = await stage.proxy(await sentinelOf(other, 5))
    const hf = await stage.client(urlOf([await sentinelOf(own, 0), await sentinelOf(own, 0), foreign]))
    await isAskedAgain(foreign, 'replies')
    await expectStoredOn(own, hf)
    expect(await connectionsTo(other)).toEqual([])
  })

  it('does not return to the old primary when only a Sentinel that is behind answers', async () => {
    const { old, next, behind, current, url } = await startSplit()
    const hf = await stage.client(url)
    current.set('refuse')
    current.reset()
    await isAskedAgain(current, 'refused')
    await next.kill()
    await isAskedAgain(behind, 'replies')
    expect(await connectionsTo(old)).toEqual([])
    await next.restart()
    await expectStoredOn(next, hf)
  })

  it('keeps its connection while no Sentinel answers', async () => {
    const { next, behind, current, url } = await startSplit()
    const hf = await stage.client(url)
    const ids = await connectionIds(next)
    behind.set('blackhole')
    current.set('blackhole')
    await isAskedAgain(current, 'accepted')
    await hf.enqueue(task, 'works')
    expect(ids).toHaveLength(1)
    expect(await connectionIds(next)).toEqual(ids)
  })

  it('connects although one Sentinel has a higher epoch for a server that is gone', async () => {
    const primary = await stage.server()
    const config = ['sentinel down-after-milliseconds main 100']
    const leftOver = await sentinelOf({ port: await freePort() }, 3, { config })
    const url = urlOf([leftOver, await sentinelOf(primary, 0), await sentinelOf(primary, 0)])
    await expectStoredOn(primary, await stage.client(url))
  })

  it('follows a Sentinel that an operator has pointed at another primary', async () => {
    const [old, next] = await Promise.all([stage.server(), stage.server()])
    const sentinel = await sentinelOf(old, 5)
    const hf = await stage.client(urlOf([sentinel]))
    await sentinel.command('SENTINEL', 'REMOVE', 'main')
    await sentinel.command('SENTINEL', 'MONITOR', 'main', '127.0.0.1', next.port, 9)
    await expectEventually(() => connectionsTo(old)).toEqual([])
    await expectStoredOn(next, hf)
  })

  it('follows Sentinels that were rebuilt with a lower epoch and another primary', async () => {
    const [old, next] = await Promise.all([stage.server(), stage.server()])
    const sentinel = await stage.proxy(await sentinelOf(old, 5))
    const hf = await stage.client(urlOf([sentinel]))
    sentinel.retarget(await sentinelOf(next, 0))
    sentinel.reset()
    await old.kill()
    await expectStoredOn(next, hf)
  })
})

describe('Sentinels that the URL does not list', () => {
  const ID = 'a'.repeat(40)
  const idOf = async (sentinel: RedisServer) => String(await sentinel.command('SENTINEL', 'MYID'))

  /** The listed Sentinel is behind, and knows the address of one that has seen a failover. */
  async function startPair(reportedId?: string) {
    const [old, next] = await Promise.all([stage.server(), stage.server()])
    const current = await sentinelAfterFailover(old, next)
    const unlisted = await stage.proxy(current)
    // Otherwise the listed Sentinel would use the proxy too, and would tell the other one its own address.
    unlisted.set('refuse')
    const config = [`sentinel known-sentinel main 127.0.0.1 ${unlisted.port} ${reportedId ?? (await idOf(current))}`]
    const server = await sentinelOf(old, 0, { config })
    const listed = await stage.proxy(server)
    const hf = await stage.client(urlOf([listed]))
    return { old, next, server, listed, unlisted, hf }
  }

  it('lead the client to the new primary after the only listed one has died', async () => {
    const group = await RedisSentinels.start()
    stage.defer(() => group.stop())
    const [listed] = group.sentinels as [RedisServer]
    const hf = await stage.client(urlOf([listed], group.name))
    await listed.kill()
    const { promoted } = await group.failover('kill')
    await expectStoredOn(promoted, hf)
  })

  it('make the client leave a primary that still works', async () => {
    const { old, next, server, unlisted, hf } = await startPair()
    await expectStoredOn(old, hf)
    await server.kill()
    unlisted.set('pass')
    await expectEventually(() => connectionsTo(old)).toEqual([])
    await expectStoredOn(next, hf)
  })

  it('are not asked while a listed one answers', async () => {
    const { old, server, listed, unlisted, hf } = await startPair()
    await server.command('SENTINEL', 'RESET', 'main')
    unlisted.set('pass')
    await isAskedAgain(listed, 'replies')
    expect(unlisted.counters.accepted).toBe(0)
    listed.set('refuse')
    listed.reset()
    await expectEventually(() => connectionsTo(old)).toEqual([])
    listed.set('pass')
    await isAskedAgain(listed, 'replies')
    await expectEventually(() => unlisted.connections).toBe(0)
    await hf.enqueue(task, 'works')
  })

  it('are ignored if another Sentinel has taken over their address', async () => {
    const { old, next, server, unlisted, hf } = await startPair(ID)
    await server.kill()
    unlisted.set('pass')
    await isAskedAgain(unlisted, 'accepted')
    await expectStoredOn(old, hf)
    expect(await connectionsTo(next)).toEqual([])
  })
})

describe('a Sentinel with a password', () => {
  const urlWith = (sentinel: RedisServer, query = '') =>
    `redis+sentinel://:open-sesame@127.0.0.1:${sentinel.port}/main${query}`
  async function startWith(options: RedisServerOptions) {
    const primary = await stage.server({ password: 'open-sesame' })
    return { primary, sentinel: await sentinelOf(primary, 0, options) }
  }

  it("accepts the primary's login from the URL", async () => {
    const { primary, sentinel } = await startWith({ password: 'open-sesame' })
    await expectStoredOn(primary, await stage.client(urlWith(sentinel)))
  })

  it('accepts sentinelPassword', async () => {
    const { primary, sentinel } = await startWith({ password: 'a+b&c' })
    await expectStoredOn(primary, await stage.client(urlWith(sentinel, '?sentinelPassword=a+b%26c')))
  })

  it('works from the command line, which never prints the password', async () => {
    const { sentinel } = await startWith({ password: 'sesame@sesame' })
    const run = (password: string, ...args: string[]) =>
      runInProcess([...args, '--url', urlWith(sentinel, `?sentinelPassword=${password}`)])
    const enqueued = await run('sesame@sesame', 'enqueue', 'mail', '{}')
    expect(enqueued).toMatchObject({ code: 0, stderr: expect.stringContaining('prefer HOLDFAST_URL') })
    const commands = [['doctor'], ['doctor', '--json'], ['migrate'], ['migrate', '--json']]
    for (const password of ['sesame@sesame', 'sesame&sesame'])
      for (const command of commands) expect(JSON.stringify(await run(password, ...command))).not.toContain('sesame')
  })

  it('accepts sentinelUsername, and denies nothing to a user with the permissions of the manual', async () => {
    const manual = readFileSync(new URL('../../../../docs/operations/redis.md', import.meta.url), 'utf8')
    const permissions = manual.match(/\+sentinel\|[\w-]+/g)?.join(' ')
    const config = [`sentinel known-sentinel main 127.0.0.1 ${await freePort()} ${'a'.repeat(40)}`]
    const primary = await stage.server({ password: 'open-sesame' })
    const sentinel = await sentinelOf(primary, 1, { password: 'admin', users: [`app on >own ${permissions}`], config })
    await expectStoredOn(primary, await stage.client(urlWith(sentinel, '?sentinelUsername=app&sentinelPassword=own')))
    expect(await sentinel.command('ACL', 'LOG')).toEqual([])
  })

  it.each(['', '?sentinelPassword=wrong-sesame'])('rejects the login in "%s" without repeating it', async (query) => {
    const { sentinel } = await startWith({ password: 'other' })
    const error = await rejection(connect(urlWith(sentinel, query), { callDeadline: '1s' }))
    expect(error).toMatchObject({ message: expect.stringMatching(/WRONGPASS.*sentinelPassword/) })
    expect(inspect(error, { depth: null })).not.toContain('sesame')
  })

  it("does not get the primary's password in plain text if the primary uses TLS", async () => {
    const { sentinel } = await startWith({ password: 'open-sesame' })
    const sentinels = [{ host: '127.0.0.1', port: sentinel.port }]
    const options = { sentinels, password: 'open-sesame', tls: {}, enableTLSForSentinelMode: true, lazyConnect: true }
    const error = await rejection(connect(new Redis({ name: 'main', ...options }), { callDeadline: '1s' }))
    expect(error).toMatchObject({ message: expect.stringContaining('NOAUTH') })
  })
})

describe('the connection to a Sentinel', () => {
  async function clientOf(sentinel: { readonly port: number }, options: RedisOptions): Promise<Holdfast> {
    const sentinels = [{ host: '127.0.0.1', port: sentinel.port }]
    const hf = await connect(new Redis({ name: 'main', sentinels, lazyConnect: true, ...options }), {
      namespace: stage.namespace,
    })
    stage.defer(() => hf.close())
    return hf
  }

  it('is shared by all connections of an idle worker, and ends in close()', async () => {
    const primary = await stage.server()
    const sentinel = await stage.proxy(await sentinelOf(primary, 0))
    const hf = await stage.client(urlOf([sentinel]))
    await hf.worker({ handlers: [handle(task, () => {})] })
    await expectEventually(async () => (await connectionsTo(primary)).length).toBeGreaterThanOrEqual(3)
    await expectEventually(() => sentinel.connections).toBe(1)
    await hf.close()
    await expectEventually(() => sentinel.connections).toBe(0)
  })

  it.each(['monitors nothing', 'names a dead primary'])(
    'tries another Sentinel behind a load balancer if one %s',
    async (fault) => {
      const primary = await stage.server()
      const [useless, good] = [await sentinelOf({ port: await freePort() }, 0), await sentinelOf(primary, 0)]
      if (fault === 'monitors nothing') await useless.command('SENTINEL', 'REMOVE', 'main')
      const balancer = await stage.proxy(useless)
      const connecting = stage.client(urlOf([balancer]), { callDeadline: '4s' })
      await eventually(() => balancer.counters.replies > 0, 'the first answer')
      balancer.retarget(good)
      await expectStoredOn(primary, await connecting)
    },
  )

  it('hears of a failover from another Sentinel behind a load balancer', async () => {
    const [old, next] = await Promise.all([stage.server(), stage.server()])
    const balancer = await stage.proxy(await sentinelOf(old, 0))
    const hf = await stage.client(urlOf([balancer]))
    balancer.retarget(await sentinelAfterFailover(old, next))
    await expectEventually(() => connectionsTo(old)).toEqual([])
    await expectStoredOn(next, hf)
  })

  it('follows a failover with a user who may only ask for the address', async () => {
    const [old, next] = await Promise.all([stage.server(), stage.server()])
    const restricted = async (primary: RedisServer) => {
      const server = await sentinelOf(primary, 0, { users: ['app on >secret +sentinel|get-master-addr-by-name'] })
      await server.command('ACL', 'SETUSER', 'default', 'off')
      return server
    }
    const sentinel = await stage.proxy(await restricted(old))
    const hf = await clientOf(sentinel, { sentinelUsername: 'app', sentinelPassword: 'secret' })
    await expectStoredOn(old, hf)
    sentinel.retarget(await restricted(next))
    sentinel.reset()
    await expectEventually(() => connectionsTo(old)).toEqual([])
    await expectStoredOn(next, hf)
  })

  it('prints nothing if the Sentinel does not need its password', async () => {
    const warn = vi.spyOn(console, 'warn')
    stage.defer(async () => warn.mockRestore())
    const primary = await stage.server()
    await expectStoredOn(primary, await clientOf(await sentinelOf(primary, 0), { sentinelPassword: 'unused' }))
    expect(warn).not.toHaveBeenCalled()
  })

  it('uses TLS for the Sentinel and the primary, and translates the address with natMap', async () => {
    const { key, cert } = writeCertificate(dirname(await stage.file('certificate')))
    const [primaryPort, sentinelPort] = [await freePort(), await freePort()]
    const withTls = (port: number) => ({
      config: [`tls-port ${port}`, `tls-cert-file ${cert}`, `tls-key-file ${key}`, 'tls-auth-clients no'],
    })
    const primary = await stage.server(withTls(primaryPort))
    await sentinelOf(primary, 0, withTls(sentinelPort))
    const tls = { ca: readFileSync(cert), servername: 'localhost' }
    const natMap = { [`127.0.0.1:${primary.port}`]: { host: '127.0.0.1', port: primaryPort } }
    const hf = await clientOf({ port: sentinelPort }, { tls, sentinelTLS: tls, enableTLSForSentinelMode: true, natMap })
    await expectStoredOn(primary, hf)
  })

  it('names a primary that the Sentinel does not monitor', async () => {
    const sentinel = await sentinelOf(await stage.server(), 0)
    const error = await rejection(connect(urlOf([sentinel], 'other'), { callDeadline: '1s' }))
    expect(error).toMatchObject({ code: 'STORE_UNAVAILABLE', message: expect.stringContaining('monitors no primary') })
  })
})
