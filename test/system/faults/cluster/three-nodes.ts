/** Starts a test Cluster of three primaries and migrates slots between them. */
import { eventually } from '../../../support/event.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { StartupError } from '../../../support/startup-error.ts'

const SLOTS = 16_384

export interface ThreeNodes {
  readonly nodes: readonly RedisServer[]
  readonly url: string
  /** Returns the owner of the slot according to CLUSTER SLOTS. */
  ownerOf(slot: number): Promise<RedisServer>
  /** Marks the slot as migrating to `to`. `endMove` completes the migration. */
  beginMove(slot: number, to: RedisServer): Promise<void>
  endMove(slot: number, to: RedisServer): Promise<void>
  stop(): Promise<void>
}

/** Starts the Cluster. `replicas` additional servers join without slots. */
export async function startThreeNodes(replicas = 0, nodeTimeoutMs = 2000): Promise<ThreeNodes> {
  const servers = await Promise.all(
    Array.from({ length: 3 + replicas }, () => RedisServer.start({ appendOnly: false, cluster: { nodeTimeoutMs } })),
  )
  const nodes = servers.slice(0, 3)
  await Promise.all(
    nodes.map((node, index) => {
      const first = Math.ceil((SLOTS / 3) * index)
      const last = Math.ceil((SLOTS / 3) * (index + 1)) - 1
      return node.command('CLUSTER', 'ADDSLOTSRANGE', first, last)
    }),
  )
  // Give each node a distinct config epoch to avoid collisions.
  await Promise.all(servers.map((node, index) => node.command('CLUSTER', 'SET-CONFIG-EPOCH', index + 1)))
  // Every pair meets directly, because gossip picks nodes at random and has no deadline.
  for (const [index, server] of servers.entries())
    for (const { port } of servers.slice(0, index)) await server.command('CLUSTER', 'MEET', '127.0.0.1', port)
  const knowsAll = async (node: RedisServer): Promise<boolean> => {
    const info = String(await node.command('CLUSTER', 'INFO'))
    if (String(await node.command('CLUSTER', 'NODES')).includes('handshake')) return false
    return info.includes('cluster_state:ok') && info.includes(`cluster_known_nodes:${servers.length}`)
  }
  try {
    await eventually(async () => (await Promise.all(servers.map(knowsAll))).every(Boolean), 'a whole Cluster')
  } catch (error) {
    await Promise.all(servers.map((server) => server.stop()))
    throw new StartupError('Redis Cluster', error)
  }
  const id = async (node: RedisServer): Promise<string> => String(await node.command('CLUSTER', 'MYID'))
  const ownerOf = async (slot: number): Promise<RedisServer> => {
    const ranges = (await nodes[0]?.command('CLUSTER', 'SLOTS')) as [number, number, [string, number]][]
    const port = ranges.find(([first, last]) => slot >= first && slot <= last)?.[2][1]
    const owner = servers.find((server) => server.port === port)
    if (owner === undefined) throw new Error(`no owner of slot ${slot}`)
    return owner
  }
  return {
    nodes: servers,
    url: `redis+cluster://${servers.map(({ port }) => `127.0.0.1:${port}`).join(',')}`,
    ownerOf,
    async beginMove(slot, to) {
      const from = await ownerOf(slot)
      await to.command('CLUSTER', 'SETSLOT', slot, 'IMPORTING', await id(from))
      await from.command('CLUSTER', 'SETSLOT', slot, 'MIGRATING', await id(to))
    },
    async endMove(slot, to) {
      const from = await ownerOf(slot)
      await to.command('CLUSTER', 'SETSLOT', slot, 'NODE', await id(to))
      await from.command('CLUSTER', 'SETSLOT', slot, 'NODE', await id(to))
    },
    async stop() {
      await Promise.all(servers.map((server) => server.stop()))
    },
  }
}
