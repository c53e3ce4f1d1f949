/**
 * Tests the lease renewal thread on Redis: its connection, its termination, and client options that cannot be passed to
 * a thread.
 */
import { defineJob, handle } from 'holdfast'
import { Redis } from 'ioredis'
import { pino } from 'pino'
import { afterEach, expect, it } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { connectionIsCut, type KeeperStage, keeperOf, threadDies } from '../../../support/keeper-scene.ts'
import { loadedByIdleWorker } from '../../../support/loaded-packages.ts'
import { RedisStage } from '../../../support/redis/stage.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'

// Guarantees: D12, L10.

const stage = new RedisStage()
afterEach(() => stage.clear())

async function scene(): Promise<{ readonly server: RedisServer; readonly on: KeeperStage }> {
  const server = await stage.server()
  return {
    server,
    on: {
      client: () => stage.client(server.url),
      child: (script, ...args) => stage.child(script, server.url, ...args),
    },
  }
}

const connectionsOf = async (server: RedisServer): Promise<readonly { readonly id: string; readonly name: string }[]> =>
  String(await server.command('CLIENT', 'LIST'))
    .split('\n')
    .flatMap((line) => {
      const [, id = '', name = ''] = /^id=(\d+) .*? name=(\S*)/.exec(line) ?? []
      return name.startsWith(`holdfast:${stage.namespace}`) ? [{ id, name }] : []
    })

it('replaces a terminated renewal thread, and renews on the main thread meanwhile', async () => {
  await threadDies((await scene()).on)
})

it('reconnects the renewal thread while the event loop is blocked', async () => {
  const { server, on } = await scene()
  await connectionIsCut(on, async () => {
    const own = (await connectionsOf(server)).filter(({ name }) => name.endsWith(':leases'))
    expect(own).toHaveLength(1)
    await server.command('CLIENT', 'KILL', 'ID', own[0]?.id ?? '')
  })
})

it('holds three connections per worker process, one of them for leases, and none after close', async () => {
  const { server, on } = await scene()
  const child = on.child('keeper.mjs', 'spin', '0', '{}')
  await child.line('ready')
  const names = async () => (await connectionsOf(server)).map(({ name }) => name.replace(/^holdfast:[^:]+/, ''))
  await expectEventually(async () => (await names()).sort()).toEqual(['', '', ':leases'])
  child.send('stop')
  expect(await child.line('threads')).toBe('threads 0')
  expect(await connectionsOf(server)).toEqual([])
})

it("renews on the main thread with a warning if the caller's client options contain a function", async () => {
  const { server } = await scene()
  const warned: string[] = []
  const logger = pino(
    { level: 'warn' },
    { write: (line: string) => warned.push((JSON.parse(line) as { code: string }).code) },
  )
  const own = { port: server.port, lazyConnect: true }
  const plain = new Redis(own)
  const plainClient = await stage.client(plain as never, { logger })
  expect(await keeperOf(plainClient)).toEqual(['thread', 'thread'])
  expect(warned).toEqual([])
  const lively = new Redis({ ...own, natMap: () => null } as never)
  const livelyClient = await stage.client(lively as never, { logger })
  expect(await keeperOf(livelyClient)).toEqual(['main', 'main'])
  expect(warned).toEqual(['LEASE_KEEPER'])
})

it.each(['text', 'function'])(
  "rereads a rotating password for every connection, including the renewal thread's: given as %s",
  async (how) => {
    const server = await stage.server({ users: ['app on >token-1 ~* &* +@all'] })
    let token = 'token-1'
    const password = how === 'text' ? token : ((async () => token) as never)
    const own = new Redis({ port: server.port, username: 'app', password, lazyConnect: true })
    const hf = await stage.client(own as never)
    await hf.worker({ handlers: [handle(defineJob('task'), () => '')] })
    const names = async () =>
      (await connectionsOf(server)).map(({ name }) => name.replace(/^holdfast:[^:]+/, '')).sort()
    const areThere = async () => (await names()).join() === ',,:leases'
    await eventually(areThere, 'all connections')
    token = 'token-2'
    if (how === 'text') own.options.password = token
    await server.command('ACL', 'SETUSER', 'app', 'resetpass', `>${token}`)
    expect(Number(await server.command('CLIENT', 'KILL', 'USER', 'app'))).toBe(3)
    await eventually(areThere, 'all connections with the new password')
  },
)

it('loads only the listed packages in an idle worker and its lease thread', async () => {
  expect(await loadedByIdleWorker((await stage.server()).url)).toEqual({
    main: ['cluster-key-slot', 'croner', 'ioredis', 'msgpackr', 'pino', 'xstate', 'src/client', 'data/lua'],
    leaseThread: ['cluster-key-slot', 'ioredis', 'data/lua'],
  })
})
