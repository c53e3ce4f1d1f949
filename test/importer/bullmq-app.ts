/** An application folder with a real BullMQ package, which writes the jobs that the importer reads. */
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type * as Bullmq from 'bullmq'
import type { RedisServer } from '../support/servers/redis-server.ts'

export const isFullRun = process.env.HOLDFAST_IMPORT_FULL === '1'
/** Version 6 is a development dependency. Version 5 comes from the registry, so only the full run uses it. */
export const VERSIONS = isFullRun ? [5, 6] : [6]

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

  static async create(version: number, server: RedisServer, emptyFolder: string): Promise<BullmqApp> {
    if (version === 6) return new BullmqApp(fileURLToPath(new URL('../..', import.meta.url)), server)
    writeFileSync(join(emptyFolder, 'package.json'), '{ "private": true }')
    const args = ['install', '--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline', `bullmq@${version}`]
    await promisify(execFile)('npm', args, { cwd: emptyFolder })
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
