/**
 * The *witnesses* are the workers that publish their marks, and with which a failing worker compares itself.
 *
 * Every change to a member record is sent to all workers. If all of them published marks, the traffic of an outage would
 * grow with the square of the fleet. The witnesses of each profile are therefore only its oldest and its newest workers,
 * which include both releases of a rolling deploy.
 */
import type { ActorServices } from '../../actors/kernel/backend-actor.ts'
import type { FleetMember } from '../../actors/kernel/membership.ts'
import { listWorkers } from '../../actors/kernel/store-reads.ts'
import type { QueueType, StoredWorker } from '../../backends/protocol/index.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { groupBy } from '../../core/values/chunks.ts'
import { mayRun } from '../../core/worker-handlers.ts'
import type { Fleet } from '../fleet.ts'

/** This many of the oldest workers are witnesses, and as many of the newest. */
const PER_END = 10

type Witness = Pick<FleetMember, 'id' | 'faults'> & { readonly profile: string; readonly startedAt: number }

const canWitness = (member: FleetMember): member is FleetMember & Witness => member.profile !== undefined

const oldestFirst = (a: Witness, b: Witness): number => a.startedAt - b.startedAt || (a.id < b.id ? -1 : 1)

const witnessesAmong = (members: readonly Witness[]): readonly Witness[] =>
  [...groupBy(members, ({ profile }) => profile).values()].flatMap((peers) =>
    peers.toSorted(oldestFirst).filter((_, index) => index < PER_END || index >= peers.length - PER_END),
  )

export class Witnesses {
  readonly #self: Witness
  /** A heartbeat of each other profile, which shows its queues and job types. Null if it could not be found. */
  readonly #profiles = new Map<string, StoredWorker | null>()
  #known: { readonly version: number; readonly all: readonly Witness[] } | null = null
  #readingProfiles: Promise<void> | null = null
  #refreshing: Promise<void> | null = null

  constructor(
    private readonly backend: ActorServices['backend'],
    private readonly fleet: Fleet,
    id: string,
  ) {
    this.#self = { id, profile: fleet.profile, startedAt: fleet.startedAt }
  }

  get includeSelf(): boolean {
    return this.#all.includes(this.#self)
  }

  /** True if another witness can run the job, and has none of the marks. A profile counts once it has been read. */
  someoneLacks(marks: readonly string[], job: QueueType): boolean {
    void this.#readProfiles()
    const runsJob = ({ profile }: Witness): boolean => {
      const worker = this.#profiles.get(profile) ?? null
      return profile === this.#self.profile || (worker !== null && mayRun(worker, job))
    }
    const lacksMarks = ({ faults = [] }: Witness): boolean => !marks.some((mark) => faults.includes(mark))
    return this.#all.some((witness) => witness !== this.#self && lacksMarks(witness) && runsJob(witness))
  }

  /** Reads the workers and marks that are newer than the last heartbeat. Never rejects. */
  refresh(): Promise<void> {
    this.#refreshing ??= this.fleet.membership
      .refresh()
      .then(() => this.#readingProfiles)
      .then(() => this.#readProfiles())
      .catch(() => undefined)
      .then(() => {
        this.#refreshing = null
      })
    return this.#refreshing
  }

  get #all(): readonly Witness[] {
    const { version, others } = this.fleet.membership
    if (this.#known?.version === version) return this.#known.all
    for (const [profile, worker] of this.#profiles) if (worker === null) this.#profiles.delete(profile)
    this.#known = { version, all: witnessesAmong([this.#self, ...others.filter(canWitness)]) }
    return this.#known.all
  }

  #readProfiles(): Promise<void> | null {
    if (this.#readingProfiles !== null) return this.#readingProfiles
    const unread = this.#all.filter(({ profile }) => profile !== this.#self.profile && !this.#profiles.has(profile))
    if (unread.length === 0) return null
    const idByProfile = new Map(unread.map(({ profile, id }) => [profile, id]))
    this.#readingProfiles = listWorkers(this.backend, DEFAULTS.workerForgetMs, [...idByProfile.values()])
      .then(({ workers }) => {
        for (const [profile, id] of idByProfile)
          this.#profiles.set(profile, workers.find((worker) => worker.id === id) ?? null)
      })
      // The next failure repeats the read, and the heartbeat reports an unavailable store.
      .catch(() => undefined)
      .then(() => {
        this.#readingProfiles = null
      })
    return this.#readingProfiles
  }
}
