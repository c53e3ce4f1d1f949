/**
 * Reads the workers' problems for `health()`. Every process of a fleet may be probed, so a probe must not list the
 * fleet. It reads the changes of the membership, and then the heartbeats of a few members that have problems.
 */
import type { ActorServices } from '../../actors/kernel/backend-actor.ts'
import { Membership } from '../../actors/kernel/membership.ts'
import { listWorkers } from '../../actors/kernel/store-reads.ts'
import { withDeadline } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { WorkerProblem } from '../../core/worker-problem.ts'
import { infosOf, type ListedWorker } from '../../worker/worker-list.ts'
import { skippingWorker } from './failing-workers.ts'
import { type Finding, notChecked } from './finding.ts'
import { problemFindings } from './worker-problems.ts'

const WORKERS_MAX = 10
/** For the client's own workers, `health()` has newer facts about the other kinds. */
const ONLY_IN_HEARTBEATS: readonly WorkerProblem['kind'][] = ['load_slow', 'missing_key']

export class FleetWatch {
  readonly #membership: Membership
  /** Probes share a read, so that they do not pile up on a slow store. */
  #reading: Promise<readonly ListedWorker[]> | null = null

  constructor(private readonly services: Pick<ActorServices, 'backend' | 'clock' | 'timers'>) {
    this.#membership = new Membership(services)
  }

  /** Resolves within `timeLimitMs`. Never rejects. */
  findings(localIds: readonly string[], timeLimitMs: number): Promise<readonly Finding[]> {
    this.#reading ??= this.#read().finally(() => {
      this.#reading = null
    })
    const timeout = (): HoldfastError => new HoldfastError('STORE_TIMEOUT', 'the store did not respond in time')
    return withDeadline(this.#reading, timeLimitMs, this.services.timers, timeout).then(
      (workers) => [
        ...problemFindings(workers.map((each) => (localIds.includes(each.id) ? asLocal(each) : each))),
        ...workers.flatMap((worker) => skippingWorker(worker, () => true)),
      ],
      (error: unknown) => [notChecked('the workers', error)],
    )
  }

  async #read(): Promise<readonly ListedWorker[]> {
    await this.#membership.refresh()
    const ids = this.#membership.others.flatMap(({ id, hasProblems }) => (hasProblems ? id : [])).slice(0, WORKERS_MAX)
    return ids.length === 0 ? [] : infosOf(await listWorkers(this.services.backend, DEFAULTS.workerLiveMs, ids))
  }
}

const asLocal = ({ blobErrors: _blobErrors, problems = [], ...worker }: ListedWorker): ListedWorker => ({
  ...worker,
  problems: problems.filter(({ kind }) => ONLY_IN_HEARTBEATS.includes(kind)),
})
