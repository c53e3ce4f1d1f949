/** Gives jobs a concurrency key, makes the queues fair, limits the keys, and pauses one of them for a while. */
import { fc } from '../../../../support/fast-check.ts'
import type { Job } from '../application.ts'
import { type Feature, perRun, type Setting, sometimes, type Trait } from '../feature.ts'
import type { Run } from '../run.ts'

const QUEUES = ['default', 'other']
const PAUSE_MS = 1_000

/** The jobs of the key `paused`, with the earliest time at which they may start. */
const pausedUntil = perRun(() => new Map<Job, number>())

const tenant = (key: string): Trait => ({
  describe: () => `for tenant ${key}`,
  configure: (_job, { contract }) => {
    contract.concurrencyKey = () => key
  },
})

const pausedTenant: Trait = {
  describe: () => `for a tenant that is paused for ${PAUSE_MS} ms`,
  configure: (job, { contract }) => {
    contract.concurrencyKey = () => `paused-${job.name}`
  },
  setUp: async (job, run) => {
    const { queue, topic } = run.contractOf(job)
    if (topic !== undefined) return
    pausedUntil(run).set(job, run.environment.now() + PAUSE_MS)
    await run.hf.pause(queue, { key: `paused-${job.name}`, for: PAUSE_MS })
  },
  beforeHandler: async ({ run, execution: { job } }) => {
    const earlyMs = (pausedUntil(run).get(job) ?? 0) - run.environment.now()
    // A real server reads its own clock, which may round differently.
    run.expect('a job of a paused key does not start', earlyMs <= 5, `${job.name} started ${earlyMs} ms early`)
  },
}

async function setPolicies(run: Run, fair: boolean, isLimited: boolean): Promise<void> {
  for (const queue of QUEUES) {
    await run.hf.setPolicy(queue, { fair, ratePerKey: isLimited ? { limit: 50, per: '1s', burst: 1 } : null })
    await run.hf.setKeyPolicy(queue, 'a', isLimited ? { maxInFlight: 2, weight: 3 } : null)
  }
}

const policy = fc.record({ isLimited: fc.boolean(), offAfterMs: sometimes(2, fc.integer({ min: 0, max: 2_000 })) }).map(
  ({ isLimited, offAfterMs }): Setting => ({
    text: `fair queues${isLimited ? ' with key limits' : ''}${offAfterMs === null ? '' : ` for ${offAfterMs} ms`}`,
    operate: async (run) => {
      await setPolicies(run, true, isLimited)
      if (offAfterMs === null) return
      await run.sleep(offAfterMs)
      await setPolicies(run, false, isLimited)
    },
  }),
)

export default {
  trait: fc.constantFrom(null, null, null, null, tenant('a'), tenant('a'), tenant('b'), pausedTenant),
  setting: sometimes(3, policy),
} satisfies Feature
