/** The Sentinels that a client has learned of from other Sentinels. They are asked only while no listed one answers. */
import { addressOf, type Endpoint, type RedisLocation, translated } from '../location.ts'
import { isSameAddress } from './choose-primary.ts'
import type { Peer, Sentinel } from './sentinel.ts'

export class UnlistedSentinels {
  /** By id and address. */
  private readonly known = new Map<string, Sentinel>()

  constructor(
    private readonly location: RedisLocation,
    private readonly create: (peer: Peer) => Sentinel,
  ) {}

  get all(): readonly Sentinel[] {
    return [...this.known.values()]
  }

  /** Closes their connections, and forgets their answers, which would be out of date when they are next needed. */
  standDown(): void {
    for (const sentinel of this.known.values()) {
      sentinel.answer = null
      sentinel.disconnect()
    }
  }

  /** Only the Sentinels that name the client's primary count, because the others may belong to another deployment. */
  learnFrom(sentinels: readonly Sentinel[], primary: Endpoint): void {
    const { endpoints, driver } = this.location
    const reported = sentinels
      .flatMap(({ answer, peers }) => (answer !== null && isSameAddress(answer, primary) ? peers : []))
      .map((peer) => ({ id: peer.id, ...translated(peer, driver) }))
    if (reported.length === 0) return
    const unlisted = reported.filter((peer) => !endpoints.some((endpoint) => isSameAddress(endpoint, peer)))
    const peers = new Map(unlisted.map((peer) => [`${peer.id} ${addressOf(peer)}`, peer]))
    for (const [key, sentinel] of this.known) {
      // A Sentinel does not report itself.
      if (peers.has(key) || sentinel.answer !== null) continue
      this.known.delete(key)
      void sentinel.close()
    }
    for (const [key, peer] of peers) if (!this.known.has(key)) this.known.set(key, this.create(peer))
  }
}
