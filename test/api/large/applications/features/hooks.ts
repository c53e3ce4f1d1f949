/** Gives a job the failure hooks `onDead` and `onCancelled`. Other features dead-letter, cancel and replay the job. */

import { defineJob, type HookInput, handle, retry } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import type { Job } from '../application.ts'
import { type Feature, perRun, sometimes, type Trait } from '../feature.ts'
import { POLL_MS, type Run } from '../run.ts'
import { failedRecordId, onHookStart } from './bookings.ts'
import { isCancelled } from './cancel.ts'

const options = { queue: 'hooks', retry: retry.fixed(100, 300), maxCrashes: 100 }
const HOOKS = {
  dlq: defineJob<HookInput>('on-dead', options),
  cancelled: defineJob<HookInput>('on-cancelled', options),
}
/** If a worker is killed before it has enqueued a hook job, maintenance enqueues the job later. */
const PATIENCE_MS = 60_000

const state = perRun(() => ({
  jobs: [] as Job[],
  /** By the id of the job that failed. */
  calls: new Map<string, { readonly state: string; readonly jobId: string }>(),
  claims: new Set<string>(),
}))

const hooks: Trait = {
  describe: () => 'has failure hooks',
  configure: (job, { contract }, run) => {
    Object.assign(contract, { onDead: HOOKS.dlq, onCancelled: HOOKS.cancelled })
    state(run).jobs.push(job)
  },
}

async function checkJob(run: Run, job: Job): Promise<void> {
  const { calls } = state(run)
  // Retention may have deleted a cancelled job.
  const expected = new Map(isCancelled(job, run) ? [[run.idOf(job), 'cancelled']] : [])
  for (const record of (await run.hf.list({ type: job.name })).jobs) expected.set(record.id, record.state)
  for (const [id, finalState] of expected) {
    const hook = finalState in HOOKS ? finalState : undefined
    for (let ms = 0; hook !== undefined && !calls.has(id) && ms < PATIENCE_MS; ms += POLL_MS) await run.sleep(POLL_MS)
    const found = calls.get(id)?.state
    run.expect('the matching hook runs', found === hook, `${run.label(id)} is ${finalState}; its hook was ${found}`)
    if (hook !== undefined) run.reached.add('a failure hook runs')
  }
}

export default {
  trait: sometimes(3, fc.constant(hooks)),
  handlers: (run) =>
    state(run).jobs.length === 0
      ? []
      : Object.entries(HOOKS).map(([finalState, hook]) =>
          handle(hook, async (_, ctx) => {
            const { jobId, leaseEpoch } = ctx
            const id = await failedRecordId(run, ctx)
            if (id === null) return
            const { calls, claims } = state(run)
            run.log(`${hook.type} of ${run.label(id)} runs`)
            onHookStart(run, id)
            // A job that is deleted and created again has the same id, and repeats its lease epochs.
            const isOnlyJob = (calls.get(id)?.jobId ?? jobId) === jobId && !claims.has(`${jobId} ${leaseEpoch}`)
            run.expect('each hook job is created once', isOnlyJob, `${run.label(id)} has two hook jobs`)
            claims.add(`${jobId} ${leaseEpoch}`)
            calls.set(id, { state: finalState, jobId })
          }),
        ),
  check: async (run) => {
    for (const job of state(run).jobs) await checkJob(run, job)
  },
} satisfies Feature
