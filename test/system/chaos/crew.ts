/** The child processes of a chaos run. Each can be killed, frozen or replaced, and all of them end with the test. */
import { setTimeout } from 'node:timers/promises'
import { Child } from '../../support/child.ts'
import type { SeededRandom } from '../../support/simulation/random.ts'

export interface Place {
  readonly url: string
  readonly namespace: string
  readonly ledger: string
}

/** A named role in the run, filled by one process at a time. */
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

  /** Kills the process with SIGKILL and starts a replacement immediately. */
  async replace(): Promise<void> {
    await this.#child.kill()
    this.#child = this.#start()
  }
}

export function workerMember(
  name: string,
  place: Place,
  options: Readonly<Record<string, unknown>>,
  env: Readonly<Record<string, string>> = {},
): Member {
  return new Member(
    name,
    () => new Child('crew.mjs', [place.url, place.namespace, place.ledger, JSON.stringify(options)], env),
  )
}

export interface Production {
  readonly from: number
  readonly to: number
  readonly batch: number
  readonly everyMs: number
  /** Defaults to the default queue only. */
  readonly queues?: readonly string[]
  /** Defaults to a single job type. Some of its jobs fail on their first attempt. */
  readonly types?: readonly string[]
  /** Enqueues the jobs to this topic, rotating through `customers` keys. */
  readonly topic?: { readonly name: string; readonly customers: number }
}

export function producer(name: string, place: Place, production: Production): Child {
  return new Child('producer.mjs', [place.url, place.namespace, place.ledger, name, JSON.stringify(production)])
}

export interface Troubles {
  readonly random: SeededRandom
  readonly leaseMs: number
  /** Minimum number of kills, and of freezes. */
  readonly least: number
  /** Average interval between faults. */
  readonly everyMs?: number
  /** Returns true if the faults may stop once the minimum is reached. */
  readonly isEnough?: () => Promise<boolean>
}

/** Alternately kills and freezes random members. Resolves with the counts once no member is frozen. */
export async function trouble(
  crew: readonly Member[],
  { random, leaseMs, least, everyMs = 400, isEnough = async () => true }: Troubles,
) {
  let kills = 0
  let freezes = 0
  const frozen: Promise<void>[] = []
  const strike = async (): Promise<void> => {
    const victim = crew[random.integer(0, crew.length - 1)] as Member
    // On a slow machine, the faults could otherwise hit every replacement before it has done any work.
    await victim.child.line('ready')
    if ((kills + freezes) % 2 === 0) {
      kills += 1
      return victim.replace()
    }
    freezes += 1
    const { child } = victim
    child.signal('SIGSTOP')
    const thaw = setTimeout(leaseMs * (0.2 + 2.3 * random.next())).then(() => child.signal('SIGCONT'))
    frozen.push(thaw)
  }
  // A fast machine may finish the jobs before the minimum is reached. The remaining faults then hit idle processes.
  while (kills < least || freezes < least || !(await isEnough())) {
    // This delay paces the faults. It does not wait for a condition.
    await setTimeout(everyMs * (0.5 + random.next()))
    await strike()
  }
  await Promise.all(frozen)
  return { kills, freezes }
}
