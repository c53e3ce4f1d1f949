/** Maps each of the 16,384 Cluster slots to its node, based on a CLUSTER SLOTS reply. */
import calculateSlot from 'cluster-key-slot'
import { addressOf, type Endpoint } from './location.ts'
import type { RedisReply } from './servers.ts'

const SLOTS = 16_384

export function slotOf(key: string): number {
  return calculateSlot(key)
}

export class SlotMap {
  constructor(
    /** The owner's address, indexed by slot. */
    private readonly owners: (string | undefined)[] = new Array(SLOTS),
  ) {}

  /** `queried` is the node that replied. It reports no host for itself until it has learned its own address. */
  static read(reply: RedisReply, queried: Endpoint): SlotMap {
    const owners = new Array<string | undefined>(SLOTS)
    for (const range of toList(reply)) {
      const [first, last, owner] = toList(range)
      const [host, port] = toList(owner)
      const name = host === null || host === undefined ? '' : String(host)
      const address = addressOf({ host: name === '' || name === '?' ? queried.host : name, port: Number(port) })
      owners.fill(address, Number(first), Number(last) + 1)
    }
    return new SlotMap(owners)
  }

  ownerOf(slot: number): string | undefined {
    return this.owners[slot]
  }

  /** Sets the slot's owner, and returns true if the owner changed. */
  assign(slot: number, address: string): boolean {
    const previousOwner = this.owners[slot]
    this.owners[slot] = address
    return previousOwner !== address
  }

  /** Returns the distinct owners. */
  addresses(): Set<string> {
    return new Set(this.owners.filter((address) => address !== undefined))
  }

  /** Returns true if any assigned slot has a different owner in `next`. */
  differsFrom(next: SlotMap): boolean {
    return this.owners.some((address, slot) => address !== undefined && address !== next.owners[slot])
  }
}

function toList(reply: RedisReply | undefined): readonly RedisReply[] {
  return Array.isArray(reply) ? reply : []
}
