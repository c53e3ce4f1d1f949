/**
 * Stops a job that causes a graceful restart in every run, for example through a memory monitor. A shutdown uses no
 * attempt, so such a job would run forever.
 *
 * The history records each shutdown that interrupted a run without progress. Healthy jobs next to the cause collect the
 * same records. Jobs that are close to the limit are therefore spread out in time, and a job is dead-lettered only if
 * its process runs no other such job. Only a shutdown reads the histories.
 */
import type { Ack, StoredCheckpoint } from '../../backends/protocol/index.ts'
import { succeedsWithin } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { retentionOf } from '../../definitions/retention.ts'
import { countInterruptions, INTERRUPTIONS_MAX } from '../../rules/steps/interruptions.ts'
import type { JobActor } from '../attempt/job-actor.ts'
import { localDispatchers } from './recall.ts'

/** Jobs with this many interruptions are spread out. */
const SEPARATE_AT = 20
/** The time between two such jobs must cover a restart. */
const GAP_MIN_MS = 60_000
const DELAY_MAX_MS = 86_400_000
const IDS_MAX = 100

interface Candidate {
  readonly actor: JobActor
  /** Includes the current shutdown. */
  readonly interruptions: number
  readonly durationMs: number
}

/** Attempts end one by one, so all attempts of a process use the list that was made for the first one. */
const candidatesByActor = new WeakMap<JobActor, Promise<readonly Candidate[]>>()

export const candidatesFor = (actor: JobActor): Promise<readonly Candidate[]> =>
  candidatesByActor.get(actor) ?? surveyProcess(actor)

/** Returns the ack for a run that a shutdown has interrupted before it made progress. Never rejects. */
export async function ackInterruption(actor: JobActor, release: Extract<Ack, { kind: 'release' }>): Promise<Ack> {
  const candidates = await candidatesFor(actor)
  const [first] = candidates
  const position = candidates.findIndex((each) => each.actor === actor)
  const ack = { ...release, isInterrupted: true } as const
  if (first === undefined || position < 0) return ack
  const gapMs = Math.ceil(GAP_MIN_MS + 2 * first.durationMs)
  if (position > 0) return { ...ack, delayMs: Math.min(DELAY_MAX_MS, position * gapMs) }
  if (candidates.length > 1 || first.interruptions < INTERRUPTIONS_MAX) return ack
  const { id, token, durationMs } = release
  const code = 'RESTART_LOOP'
  const message = `${first.interruptions} shutdowns in a row interrupted the job before it made progress`
  const retentionMs = retentionOf(actor.env.retention, actor.job).deadMs
  return { kind: 'dead', id, token, durationMs, retentionMs, code, failure: { code, message }, crashes: 0 }
}

/**
 * Lists the jobs that are close to the limit. The one that started last comes first, because the process was stable
 * without it. The list is empty if a store does not reply in time, so that the jobs are still released.
 */
function surveyProcess({ env }: JobActor): Promise<readonly Candidate[]> {
  const groups = [...localDispatchers(env.clock)].flatMap(({ leased }) => [
    ...batchesOf(
      leased.filter(({ lacksProgress }) => lacksProgress),
      IDS_MAX,
    ),
  ])
  const reading = Promise.all(groups.map(findCandidates))
  const candidates = succeedsWithin(reading, DEFAULTS.stopSilenceMs, env.timers).then(async (isRead) =>
    isRead ? (await reading).flat().sort((a, b) => a.durationMs - b.durationMs) : [],
  )
  for (const actor of groups.flat()) if (!candidatesByActor.has(actor)) candidatesByActor.set(actor, candidates)
  return candidates
}

/** All `actors` belong to one worker. */
async function findCandidates(actors: readonly JobActor[]): Promise<readonly Candidate[]> {
  const reading = actors[0]?.env.backend.ask('job.history', { ids: actors.map(({ job }) => job.id) })
  const counting = actors.map(async (actor, index) => {
    const { durationMs } = actor
    const attempts = (await reading)?.attempts[index] ?? []
    const steps = countInterruptions(attempts) + 1 < SEPARATE_AT ? [] : await readCheckpoints(actor)
    return { actor, durationMs, interruptions: countInterruptions(attempts, steps) + 1 }
  })
  return (await Promise.all(counting)).filter(({ interruptions }) => interruptions >= SEPARATE_AT)
}

async function readCheckpoints({ env, job }: JobActor): Promise<readonly StoredCheckpoint[]> {
  const steps: StoredCheckpoint[] = []
  for (let hasMore = job.resumed === true; hasMore; ) {
    const { jobSteps } = await env.steps.read({ id: job.id, after: steps.at(-1)?.number ?? 0 })
    steps.push(...(jobSteps?.steps ?? []))
    hasMore = jobSteps?.more === true
  }
  return steps
}
