/** Controls and observes the copies of `handlers/model.mjs` through a temporary folder. */
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inThread, type JobContract, type ThreadOptions } from 'holdfast'
import { onTestFinished } from 'vitest'

const MODULE = new URL('../../handlers/model.mjs', import.meta.url)

export class ModelFolder {
  readonly #path = mkdtempSync(join(tmpdir(), 'models-test-'))

  constructor() {
    this.create('log')
    onTestFinished(() => rmSync(this.#path, { recursive: true, force: true, maxRetries: 3 }))
  }

  /** Each job type is a model of its own. */
  handler(job: JobContract, options: ThreadOptions = {}, setupMs = 0) {
    return inThread(job, MODULE, { ...options, env: { FOLDER: this.#path, MODEL: job.type, SETUP_MS: setupMs } })
  }

  /** Needs one GPU, whose name follows the job type in the log. Its `setup` fails while the file `deadNAME` exists. */
  gpuHandler(job: JobContract, options: ThreadOptions = {}) {
    return inThread(job, MODULE, {
      ...options,
      needs: { gpu: 1 },
      env: ({ gpu }) => ({ FOLDER: this.#path, MODEL: job.type, GPU: gpu }),
    })
  }

  remove(name: string): void {
    rmSync(join(this.#path, name))
  }

  create(name: string): void {
    appendFileSync(join(this.#path, name), '')
  }

  record(line: string): void {
    appendFileSync(join(this.#path, 'log'), `${line}\n`)
  }

  /** Lines such as `setup faces` and `teardown faces`. */
  get log(): readonly string[] {
    return readFileSync(join(this.#path, 'log'), 'utf8').split('\n').slice(0, -1)
  }

  get loads(): readonly string[] {
    return this.log.flatMap((line) => /^setup (.*)/.exec(line)?.[1] ?? [])
  }

  /** Returns the most that the logged copies have held at once, given the size of each. */
  peakOf(sizes: Readonly<Record<string, number>>): number {
    let [held, peak] = [0, 0]
    for (const [event, name = ''] of this.log.map((line) => line.split(' '))) {
      held += (event === 'setup' ? 1 : -1) * (sizes[name] ?? 0)
      peak = Math.max(peak, held)
    }
    return peak
  }
}
