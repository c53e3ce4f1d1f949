// Applies the faults of a plan. Each function resolves when its fault has ended.
import { setTimeout as sleep } from 'node:timers/promises'
import { now } from '../../stress/journal.mjs'
import { dropOneWay, forgetFlows, loseShare, partition, vanish } from '../hosts/packets.mjs'
import { CLIENTS, WORKERS } from './plan.mjs'

const LOSS_PERCENT = 5
/** An operator needs this long to notice that a primary is unreachable. */
const NOTICE_MS = 3_000
/** A replica can lack the writes of this period before its primary fails. */
const REPLICATION_LAG_MS = 1_000
/** A client hears of a failover within a second. If its connections are dead, a request must time out first. */
const FOLLOW_MS = 4_000

async function lasting(ms, started) {
  const heal = await started
  await sleep(ms)
  await heal()
}

const CLIENT_FAULTS = {
  partition: ({ hosts, store, ms }) => lasting(ms, partition(hosts, store.servers)),
  'lost-requests': ({ hosts, store, ms }) => lasting(ms, dropOneWay(hosts, store.servers)),
  'lost-replies': ({ hosts, store, ms }) => lasting(ms, dropOneWay(store.servers, hosts)),
  'packet-loss': ({ hosts, store, ms }) => lasting(ms, loseShare(hosts, store.servers, LOSS_PERCENT)),
  'forgotten-flows': ({ hosts }) => Promise.all(hosts.map(forgetFlows)),
  'vanished-worker': ({ clients, fleet }) => fleet.replace(clients),
  'vanished-fleet': ({ fleet, ms }) => fleet.replace(WORKERS, ms),
  /** The block outlasts the partition, so the lease thread has to reconnect without the main thread. */
  async 'blocked-in-partition'({ clients, fleet, hosts, store, ms }) {
    for (const name of clients) fleet.get(name).send('block', ms)
    await lasting(ms / 2, partition(hosts, store.servers))
    await sleep(ms / 2)
  },
}

async function losePrimary(store) {
  await vanish(store.primary)
  const vanishedAt = now()
  await sleep(NOTICE_MS)
  await store.replacePrimary()
  return { to: vanishedAt }
}

/** Each failover returns the end of its window, after which no client may have written to the old primary. */
const FAILOVERS = {
  async planned({ store }) {
    if (store.startSwitchOver === undefined) return { to: await store.switchOver().then(now) }
    // The Sentinels demote the old primary much later, and the clients must not wait for that.
    await store.startSwitchOver()
    const to = now() + FOLLOW_MS
    await store.retirePrimary()
    return { to }
  },
  vanished: ({ store }) => losePrimary(store),
  /** Every client keeps working at full speed on writes that the replica never gets. */
  async lagging({ store, ms }) {
    await partition(store.primary, store.replicas)
    await sleep(ms)
    return losePrimary(store)
  },
  /** The fault's clients reach only the old primary. One other worker reaches both sides, and the rest only the new. */
  async 'split-brain'({ clients, fleet, hosts, store, ms }) {
    const [, ...majority] = CLIENTS.filter((name) => !clients.includes(name))
    const others = store.servers.filter((server) => server !== store.primary)
    const pids = majority.map((name) => fleet.get(name).pid)
    const heal = await partition([store.primary, ...hosts], [...others, ...fleet.hostsOf(majority)])
    const cutOff = { pids, at: now() }
    await sleep(NOTICE_MS)
    await store.replacePrimary()
    await sleep(ms)
    await heal()
    await store.retirePrimary()
    return { to: now(), cutOff }
  },
}

/** Resolves after the last fault. Returns the kind of the plan's failover and its window, or null. */
export async function applyFaults(faults, store, fleet) {
  let failover = null
  await Promise.all(
    faults.map(async ({ kind, atS, forS = 0, clients = [] }) => {
      await sleep(atS * 1_000)
      const scene = { store, fleet, clients, hosts: fleet.hostsOf(clients), ms: forS * 1_000 }
      if (kind in CLIENT_FAULTS) await CLIENT_FAULTS[kind](scene)
      else failover = { kind, from: now() - REPLICATION_LAG_MS, ...(await FAILOVERS[kind](scene)) }
    }),
  )
  return failover
}
