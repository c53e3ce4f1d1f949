/** A PostgreSQL store. Each test gets its own schema, so it can read whole tables. */
import { afterAll, afterEach, beforeAll, beforeEach } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { ServerClock } from '../clock/server-clock.ts'
import { retryUntil } from '../event.ts'
import { definition } from '../protocol.ts'
import { PostgresServer } from '../servers/postgres-server.ts'
import { openBackend } from './support.ts'

export class FreshStore {
  clock!: ServerClock
  server!: PostgresServer
  backend!: PostgresBackend
  private opened: PostgresBackend[] = []

  constructor() {
    beforeAll(async () => {
      this.clock = await ServerClock.make()
      this.server = await PostgresServer.start({ settings: { fsync: 'off', autovacuum: 'off' }, env: this.clock.env })
    })
    afterAll(async () => {
      await this.server.stop()
      await this.clock.remove()
    })
    beforeEach(async () => {
      this.clock.set(0)
      await this.server.query('DROP SCHEMA IF EXISTS holdfast CASCADE')
      this.backend = await this.open()
    })
    afterEach(() => Promise.all(this.opened.splice(0).map((backend) => backend.close())))
  }

  async open(parameters: Record<string, string> = {}): Promise<PostgresBackend> {
    const backend = await openBackend(this.server.urlOf({ parameters: { notify: 'off', ...parameters } }), 'default')
    this.opened.push(backend)
    return backend
  }

  /** Enqueues jobs and returns their ids. */
  async add(count: number, overrides: (index: number) => Partial<JobDefinition> = () => ({})): Promise<string[]> {
    const jobs = Array.from({ length: count }, (_, index) => definition(overrides(index)))
    await this.backend.call('job.enqueue', { jobs })
    return jobs.map(({ id }) => id)
  }

  async untilWaiting(sessions: number): Promise<void> {
    await retryUntil(
      async () => (await this.server.query('SELECT FROM pg_locks WHERE NOT granted'))[sessions - 1],
      `${sessions} sessions wait for a lock`,
    )
  }
}

export const idsOf = (jobs: readonly { readonly id: string }[]): string[] => jobs.map(({ id }) => id)

export function at<T>(items: readonly T[], index: number): T {
  const item = items.at(index)
  if (item === undefined) throw new Error(`there is no item ${index}`)
  return item
}
