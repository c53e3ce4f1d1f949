/** An application folder with a real BullMQ package, which writes the jobs that the importer reads. */
import { mkdirSync, symlinkSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type * as Bullmq from 'bullmq'
import type { ImportResult } from '#dist/src/cli/importer/import-bullmq.js'
import type { RedisServer } from '../../../support/servers/redis-server.ts'

export const isFullRun = process.env.HOLDFAST_IMPORT_FULL === '1'
/** The development dependency that has each tested release. `5` is the last release of BullMQ 5. */
const PACKAGES = { '5.7': 'bullmq-5.7', '5.34': 'bullmq-5.34', 5: 'bullmq-5', 6: 'bullmq' } as const

export const range = (length: number): number[] => Array.from({ length }, (_, index) => index)
export const summarize = (findings: ImportResult['skipped']): string[] =>
  findings.map(({ reason, name, count }) => `${reason} ${name} ${count}`).sort()

export class BullmqApp {
  readonly folder: string
  readonly bullmq: typeof Bullmq
  readonly #connection: Bullmq.ConnectionOptions
  readonly #opened: { close(force?: boolean): Promise<void> }[] = []

  private constructor(folder: string, server: RedisServer) {
    this.folder = folder
    this.bullmq = createRequire(join(folder, 'package.json'))('bullmq') as typeof Bullmq
    this.#connection = { host: '127.0.0.1', port: server.port, password: new URL(server.url).password }
  }

  static create(version: keyof typeof PACKAGES, server: RedisServer, emptyFolder: string): BullmqApp {
    const installed = fileURLToPath(new URL(`../../../../node_modules/${PACKAGES[version]}`, import.meta.url))
    mkdirSync(join(emptyFolder, 'node_modules'))
    symlinkSync(installed, join(emptyFolder, 'node_modules', 'bullmq'), 'junction')
    return new BullmqApp(emptyFolder, server)
  }

  queue(prefix: string, name: string): Bullmq.Queue {
    return this.#track(new this.bullmq.Queue(name, { connection: this.#connection, prefix }))
  }

  flows(prefix: string): Bullmq.FlowProducer {
    return this.#track(new this.bullmq.FlowProducer({ connection: this.#connection, prefix }))
  }

  /** A worker that takes jobs only when the test calls `getNextJob`. */
  worker(prefix: string, name: string): Bullmq.Worker {
    return this.#track(new this.bullmq.Worker(name, null, { connection: this.#connection, prefix, autorun: false }))
  }

  async close(): Promise<void> {
    await Promise.all(this.#opened.splice(0).map((each) => each.close(true)))
  }

  #track<T extends { close(): Promise<void> }>(opened: T): T {
    this.#opened.push(opened)
    return opened
  }
}
