/** The processes of a chaos run: each can be killed, frozen and replaced, and is gone with the test. */
import { setTimeout } from 'node:timers/promises'
import type { SeededRandom } from '../simulation/random.ts'
import { Child } from '../support/child.ts'

export interface Place {
  readonly url: string
  readonly namespace: string
  readonly ledger: string
}

/** A seat that one process has at a time. */
export class Member {
  readonly name: string
  readonly #start: () => Child
  #child: Child

  constructor(name: string, start: () => Child) {
    this.name = name
    this.#start = start
    this.#child = start()
  }

  get child(): Child {
    return this.#child
  }

  /** SIGKILL, and another process in its place at once. */
  async replace(): Promise<void> {
    await this.#child.kill()
    this.#child = this.#start()
  }
}

export function workerMember(name: string, place: Place, options: Readonly<Record<string, unknown>>): Member {
  return new Member(
    name,
    () => new Child('crew.mjs', [place.url, place.namespace, place.ledger, JSON.stringify(options)]),
  )
}

export interface Production {
  readonly from: number
  readonly to: number
  readonly batch: number
  readonly everyMs: number
  /** Default: the default queue alone. */
  readonly queues?: readonly string[]
  /** Default: jobs of one type, some of which fail at first. */
  readonly types?: readonly string[]
  /** Jobs of this topic, for so many customers in turn. */
  readonly topic?: { readonly name: string; readonly customers: number }
}

export function producer(name: string, place: Place, production: Production): Child {
  return new Child('producer.mjs', [place.url, place.namespace, place.ledger, name, JSON.stringify(production)])
}

export interface Troubles {
  readonly random: SeededRandom
  readonly leaseMs: number
  /** Of each kind, at least. */
  readonly least: number
  /** From one to the next, about. */
  readonly everyMs?: number
  /** Whether it may end then. */
  readonly isEnough?: () => Promise<boolean>
}

/** Kills and freezes members at random, in turn. Resolves once nobody is frozen, with how many of each there were. */
export async function trouble(
  crew: readonly Member[],
  { random, leaseMs, least, everyMs = 400, isEnough = async () => true }: Troubles,
) {
  let kills = 0
  let freezes = 0
  const frozen: Promise<void>[] = []
  const strike = (): Promise<void> | undefined => {
    const victim = crew[random.integer(0, crew.length - 1)] as Member
    if ((kills + freezes) % 2 === 0) {
      kills += 1
      return victim.replace()
    }
    freezes += 1
    const { child } = victim
    child.signal('SIGSTOP')
    const thaw = setTimeout(leaseMs * (0.2 + 2.3 * random.next())).then(() => child.signal('SIGCONT'))
    frozen.push(thaw)
    return undefined
  }
  // A quick machine is done before all that is wanted has happened: then it happens to idle ones.
  while (kills < least || freezes < least || !(await isEnough())) {
    // The pace of the faults is part of the scenario; nothing is awaited by it.
    await setTimeout(everyMs * (0.5 + random.next()))
    await strike()
  }
  await Promise.all(frozen)
  return { kills, freezes }
}
