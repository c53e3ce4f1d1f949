/** The warnings about calls that one run of a handler has left behind or skipped, where a failure could be unjust. */
import { type CheckpointCache, RECORDS_MAX } from '../../../rules/steps/checkpoint-cache.ts'
import { isPatchMarker } from '../../../rules/steps/markers.ts'
import type { AttemptOwner } from '../attempt-owner.ts'

const LOGGED_NAMES_MAX = 10

export class RunWarnings {
  /** The waits that the handler has never awaited, and such detached calls until their sub-jobs are stored. */
  readonly #unawaited = new Set<string>()

  constructor(
    private readonly owner: AttemptOwner,
    private readonly cache: CheckpointCache,
  ) {}

  /** Returns a function that stops tracking the call. */
  trackUnawaited(name: unknown): () => void {
    const label = typeof name === 'string' ? name : typeof name
    if (this.#unawaited.size < RECORDS_MAX) this.#unawaited.add(label)
    return () => void this.#unawaited.delete(label)
  }

  onCompleted(): void {
    // One removed and one added step look like a step whose name has changed, so this only warns.
    if (this.cache.isReplaying && this.cache.hasNewNames)
      this.#warn(
        'STEPS_UNMATCHED',
        this.cache.unreadResults().flatMap(({ name }) => (isPatchMarker(name) ? [] : name)),
        'a resumed job never asked for the results of these steps, and ran steps with new names. If the steps were renamed, or their names contain a time or a random value, they have run twice',
      )
    this.#warn(
      'STEPS_NOT_AWAITED',
      [...this.#unawaited],
      'a handler returned without awaiting these waits or failed detached calls, and the job is completed',
    )
  }

  onDropped(name: string): void {
    this.#warn(
      'STEPS_NOT_AWAITED',
      [name],
      'this step was called after its handler had returned, and does not run. Await the code that calls it',
    )
  }

  onLeftRunning(names: readonly string[]): void {
    this.#warn('STEPS_LEFT', names, 'a handler finished while its steps were still running')
  }

  #warn(code: 'STEPS_UNMATCHED' | 'STEPS_NOT_AWAITED' | 'STEPS_LEFT', names: readonly string[], message: string): void {
    const { env, job } = this.owner
    if (names.length > 0)
      env.warn({ code, job_id: job.id, type: job.type, steps: names.slice(0, LOGGED_NAMES_MAX) }, message)
  }
}
