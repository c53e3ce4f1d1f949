/** A PostgreSQL store for tests of batch leases. Each test gets its own schema, so it can read whole tables. */
import { afterAll, afterEach, beforeAll, beforeEach } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { ServerClock } from '../../support/clock/server-clock.ts'
import { pollFor } from '../../support/poll.ts'
import { definition } from '../../support/protocol.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { openBackend } from '../support.ts'

/**
 * Makes claims wait for advisory lock 1 after they have read the batches, and before they lock a job. This applies to
 * sessions whose application name is `paused`.
 */
export const PAUSE_CLAIMS = `ALTER FUNCTION holdfast.batch_leases_now RENAME TO batch_leases_unpaused;
CREATE FUNCTION holdfast.batch_leases_now(n integer, queues text[], known text[], after bigint)
RETURNS SETOF holdfast.batch_lease LANGUAGE plpgsql AS $$
BEGIN
  RETURN QUERY SELECT * FROM holdfast.batch_leases_unpaused(n, queues, known, after);
  IF current_setting('application_name') = 'paused' THEN PERFORM pg_advisory_xact_lock(1); END IF;
END $$`

export class BatchStore {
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
    await pollFor(
      `${sessions} sessions wait for a lock`,
      async () => (await this.server.query('SELECT FROM pg_locks WHERE NOT granted'))[sessions - 1],
    )
  }

  /** Counts the jobs that are leased in their own rows, the jobs that batches list, and the batches. */
  async leases(): Promise<object | undefined> {
    const [counts] = await this.server.query(`SELECT
      (SELECT count(*)::integer FROM holdfast.job WHERE state = 'running') AS rows,
      (SELECT count(*)::integer FROM holdfast.batch_lease, unnest(seqs) AS seq WHERE seq <> 0) AS members,
      (SELECT count(*)::integer FROM holdfast.batch_lease) AS batches`)
    return counts
  }
}

export const idsOf = (jobs: readonly { readonly id: string }[]): string[] => jobs.map(({ id }) => id)

export function at<T>(items: readonly T[], index: number): T {
  const item = items.at(index)
  if (item === undefined) throw new Error(`there is no item ${index}`)
  return item
}
