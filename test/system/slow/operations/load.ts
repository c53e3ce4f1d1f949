/** Keeps a store busy, and records outside the store which jobs a backup must contain. */
import { connect, type Holdfast } from 'holdfast'
import { expect } from 'vitest'
import { eventsOf, gate, retryUntil } from '../../../support/event.ts'
import { CLIENT_OPTIONS, delayed, failsOnce, ordered, plain, STUCK_KEY, startWorkers, workflow } from './jobs.ts'

/** The ids of the jobs that a snapshot must contain. */
export interface ExpectedJobs {
  /** Their enqueue returned before the snapshot. */
  readonly accepted: readonly string[]
  /** The accepted jobs whose handler had not succeeded yet after the snapshot. */
  readonly unfinished: readonly string[]
  /** A workflow that has a checkpoint, a stored signal and a delayed sub-job. */
  readonly suspended: string
  /** The jobs of one topic key, in order. */
  readonly inOrder: readonly string[]
}

const WAVE = Array.from({ length: 60 }, () => ({ job: plain, input: 'x'.repeat(1_000) }))

export class Load {
  readonly #hf: Holdfast
  readonly #accepted: string[] = []
  readonly #handled = new Set<string>()
  #errors: (readonly unknown[])[] = []
  #suspended = ''
  #inOrder: readonly string[] = []
  #onPlainJob: (() => Promise<void>) | undefined
  #waves: Promise<void> = Promise.resolve()
  #waveNumber = 0
  #isStopped = false

  private constructor(hf: Holdfast) {
    this.#hf = hf
  }

  static async start(url: string): Promise<Load> {
    const load = new Load(await connect(url, CLIENT_OPTIONS))
    const workers = await startWorkers(load.#hf, 'source', {
      onPlainJob: () => load.#onPlainJob?.(),
      onHandled: (id) => load.#handled.add(id),
    })
    load.#errors = workers.map((worker) => eventsOf(worker, 'error'))
    await load.#addLastingJobs()
    return load
  }

  /** Runs more waves of jobs in the background. A fixed number keeps the CPU cost the same on a slow machine. */
  addWaves(count: number): void {
    for (let n = 0; n < count; n += 1) this.#waves = this.#waves.then(() => this.#runWave())
    this.#waves.catch(() => {}) // `stop` and `snapshot` report the failure.
  }

  /** Calls `take` while some plain jobs are running and other jobs keep changing, or at once if the load has stopped. */
  async snapshot<T>(take: () => Promise<T>): Promise<{ taken: T; expected: ExpectedJobs }> {
    const [started, released] = [gate(), gate()]
    this.#onPlainJob = () => {
      started.open()
      return released.passed
    }
    this.addWaves(1)
    try {
      await Promise.race([started.passed, this.#waves])
      const accepted = [...this.#accepted]
      const taken = await take()
      const unfinished = accepted.filter((id) => !this.#handled.has(id))
      return { taken, expected: { accepted, unfinished, suspended: this.#suspended, inOrder: this.#inOrder } }
    } finally {
      this.#onPlainJob = undefined
      released.open()
    }
  }

  /** Fails if an enqueue or a worker has reported an error. */
  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#waves.finally(() => this.#hf.close({ deadline: 0 }))
    expect(this.#errors.flat()).toEqual([])
  }

  /** Adds the jobs that never finish on the source. */
  async #addLastingJobs(): Promise<void> {
    const hf = this.#hf
    const slow = await hf.enqueue(workflow, { isSlow: true })
    await hf.signal(slow.id, 'approved', true)
    const child = await hf.enqueue(plain, 'child', { after: slow.id })
    const failed = await hf.enqueue(failsOnce, null)
    const stuck = await hf.enqueueMany(
      [0, 1, 2].map((position) => ({ job: ordered, input: { key: STUCK_KEY, position } })),
    )
    this.#suspended = slow.id
    this.#inOrder = stuck.map(({ id }) => id)
    const subJob = await retryUntil(async () => (await hf.list({ type: delayed.type })).jobs[0], 'the sub-job')
    this.#accepted.push(...[slow, subJob, child, failed, ...stuck].map(({ id }) => id))
    await retryUntil(async () => {
      expect((await hf.stats()).counts).toMatchObject({
        scheduled: 2,
        waiting: 1,
        retry_wait: 1,
        running: 1,
        queued: 2,
      })
      return true
    }, 'a job in each unfinished state')
  }

  async #runWave(): Promise<void> {
    if (this.#isStopped) return
    const hf = this.#hf
    const position = this.#waveNumber++
    const parent = await hf.enqueue(workflow, { isSlow: false }, { idempotencyKey: `wave-${position}` })
    const child = await hf.enqueue(plain, 'child', { after: parent.id })
    const next = await hf.enqueue(ordered, { key: `key-${position % 8}`, position })
    const jobs = await hf.enqueueMany(WAVE)
    this.#accepted.push(...[parent, child, next, ...jobs].map(({ id }) => id))
    await child.result()
  }
}
