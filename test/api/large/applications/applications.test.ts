/**
 * Generates small applications that combine features, runs them, and checks the results that a user would expect.
 * test/README.md describes the environment variables and how to add a feature.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from 'holdfast'
import { describe, expect, test } from 'vitest'
import { seed as firstSeed, seeds } from '../../../support/seeds.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { TEST_TIMEOUT_MS } from '../../../support/wait.ts'
import { type Application, applications, loadFeatures } from './application.ts'
import { realEnvironment } from './environment.ts'
import { groupBy, logger, Run } from './run.ts'
import { generate, report, shrink, simulate } from './search.ts'

const DEFAULT_COUNT = 300
const range = seeds(DEFAULT_COUNT)
const count = range.length
const featureNames = process.env.HOLDFAST_APP_FEATURES?.split(',')
const arbitrary = applications(await loadFeatures(featureNames))
const timeout = TEST_TIMEOUT_MS + count * 500
/** A run against a planted bug only has to fail, so it stops at the first broken rule and shrinks nothing. */
const stopsAtFirstFailure = process.env.HOLDFAST_DIST !== undefined

/** The generator must keep producing these situations, or the rules about them would pass without being tested. */
const SITUATIONS = [
  'a caller receives the results of its sub-jobs',
  'a failure hook runs',
  'a hook undoes the booking of a sub-job',
  'a replay resumes a sub-job',
  'a purge deletes a job with a hook',
  'a viewer follows live output',
  'a deployment changes the steps',
  'a child runs with zero retention',
  'a job is cancelled',
  'a hook from a later deployment runs',
  'a job runs again after Snooze',
  'a job runs again after RateLimited',
  'an updated job runs',
  'a poison job fails a batch',
  'several parents of a join are replayed',
  'a restart interrupts a handler',
  'a schedule skips a tick',
  'a signal arrives after a wait lost its race',
  'a step fails after it enqueued a job',
  'a workflow retries a step',
  'several jobs share a topic key',
  'several jobs share a sequence',
  'an entity sends to another queue',
  'an entity replaces or clears a timer',
]

test('generated applications behave as expected on the memory store in virtual time', { timeout }, async () => {
  console.log(`${count} applications from seed ${firstSeed}`)
  const failures: { seed: number; rule: string; run: Run }[] = []
  const reached = new Set<string>()
  for (const seed of range) {
    const run = await simulate(generate(arbitrary, seed), seed).catch((cause: unknown) => {
      throw new Error(`the application with HOLDFAST_SEED=${seed} could not run`, { cause })
    })
    for (const situation of run.reached) reached.add(situation)
    if (stopsAtFirstFailure && run.violations.length > 0) expect.fail(report(seed, run))
    if (run.violations[0] !== undefined) failures.push({ seed, rule: run.violations[0].rule, run })
  }
  // Each broken rule gets its own report, so that a frequent fault does not hide a rare one.
  const reports: string[] = []
  failures.sort((a, b) => a.run.history.length - b.run.history.length)
  for (const [shortest, ...others] of groupBy(failures, ({ rule }) => rule).values()) {
    if (shortest === undefined) continue
    const { seed, run } = shortest
    const otherSeeds = others.slice(0, 8).map((other) => other.seed)
    reports.push(`${report(seed, await shrink(arbitrary, seed, run))}\n${others.length} more seed(s): ${otherSeeds}`)
  }
  if (reports.length > 0) expect.fail(reports.join('\n\n'))
  if (count >= DEFAULT_COUNT && featureNames === undefined)
    expect(SITUATIONS.filter((situation) => !reached.has(situation))).toEqual([])
})

/** Real stores run in real time, so they get the applications that finish quickly in virtual time. */
const DURATION_MAX_MS = 10_000
const BATCH_SIZE = 4

async function* batches(fromSeed: number): AsyncGenerator<{ seed: number; application: Application }[]> {
  let batch = []
  for (let seed = fromSeed, left = Math.ceil(count / 150); left > 0; seed++) {
    const application = generate(arbitrary, seed)
    const { durationMs, executions } = await simulate(application, seed)
    if (count > 1 && (durationMs > DURATION_MAX_MS || executions.length < 2 * application.jobs.length)) continue
    batch.push({ seed, application })
    if (--left > 0 && batch.length < BATCH_SIZE) continue
    yield batch
    batch = []
  }
}

const STORES: Record<string, () => Promise<{ readonly url: string; stop(): Promise<void> }>> = {
  SQLite: async () => {
    const folder = await mkdtemp(join(tmpdir(), 'holdfast-applications-'))
    return { url: `sqlite:${join(folder, 'jobs.db')}`, stop: () => rm(folder, { recursive: true, force: true }) }
  },
  PostgreSQL: () => PostgresServer.start({ settings: { max_connections: 200 } }),
  Redis: () => RedisServer.start(),
}

describe.concurrent('generated applications behave as expected', () => {
  test.for(Object.entries(STORES))('on %s', { timeout }, async ([name, start]) => {
    // Each store gets different applications, except when a single seed is being reproduced.
    const offset = count === 1 ? 0 : Object.keys(STORES).indexOf(name) * count
    const store = await start()
    const reports: string[] = []
    try {
      // Create the tables once, so that the applications do not queue behind the migration lock.
      await (await connect(store.url, { logger })).close()
      for await (const batch of batches(firstSeed + offset))
        await Promise.all(
          batch.map(async ({ seed, application }) => {
            const run = await new Run(application, realEnvironment(store.url, `app-${seed}`))
              .play()
              .catch((cause: unknown) => {
                throw new Error(`the application with HOLDFAST_SEED=${seed} could not run`, { cause })
              })
            if (run.violations.length > 0) reports.push(report(seed, run))
          }),
        )
    } finally {
      await store.stop()
    }
    if (reports.length > 0) expect.fail(reports.join('\n\n'))
  })
})
