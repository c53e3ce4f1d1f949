// Drops packets between hosts, without a reply to the sender. The case's own process is the router, and its packets
// always pass. Each fault has its own nftables table, so faults can overlap and end separately.
import { writeFileSync } from 'node:fs'
import { run } from './hosts.mjs'

let tableCount = 0

const setOf = (hosts) => `{ ${[hosts].flat().map(({ address }) => address)} }`
const between = (from, to) => `ip saddr ${setOf(from)} ip daddr ${setOf(to)}`

/** Drops the packets that match any of the conditions. Returns a function that lets them pass again. */
async function dropMatching(conditions) {
  tableCount += 1
  const table = `table ip fault${tableCount}`
  const rules = conditions.map((condition) => `${condition} drop;`).join(' ')
  await run('nft', [`add ${table} { chain faults { type filter hook forward priority 0; ${rules} }; }`])
  return () => run('nft', [`delete ${table}`])
}

/** Each side is a host or a list of hosts. */
export const dropOneWay = (from, to) => dropMatching([between(from, to)])

export const partition = (one, other) => dropMatching([between(one, other), between(other, one)])

export const loseShare = (one, other, percent) =>
  dropMatching([between(one, other), between(other, one)].map((link) => `${link} numgen random mod 100 < ${percent}`))

/** Drops the open connections of a client for good, and lets new ones pass, like a NAT that has lost its table. */
export async function forgetFlows(client) {
  const flows = await client.connections('established')
  await dropMatching(
    flows.flatMap(({ port, peerPort }) => [
      `ip saddr ${client.address} tcp sport ${port} tcp dport ${peerPort}`,
      `ip daddr ${client.address} tcp dport ${port} tcp sport ${peerPort}`,
    ]),
  )
  return flows.length
}

/** From now on, the router forgets each connection that is silent for this long, like a NAT with an idle limit. */
export async function forgetIdleFlows(idleSeconds) {
  await dropMatching(['ct state invalid'])
  // These settings belong to the sandbox's network namespace.
  writeFileSync('/proc/sys/net/netfilter/nf_conntrack_tcp_loose', '0')
  writeFileSync('/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_established', String(idleSeconds))
}

/** The host loses power. No peer receives a FIN or a reset. */
export async function vanish(host) {
  await dropMatching([`ip saddr ${host.address}`, `ip daddr ${host.address}`])
  await host.powerOff()
}
