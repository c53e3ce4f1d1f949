/** Generated commands for checkpoints, suspensions, signals and the replays that continue a job. */
import {
  type Ack,
  inheritedSignal,
  type JobSteps,
  type JobUpdate,
  type Request,
} from '#dist/src/backends/protocol/index.js'
import { isTerminal, type JobDefinition } from '#dist/src/core/job.js'
import { fc } from '../../../../support/fast-check.ts'
import { type Command, claimFrom, newId, type PlainJob } from './command.ts'
import type { Lease, Pair } from './store-pair.ts'

export const STEP_CASES = [
  'checkpoint: stored',
  'checkpoint: resent',
  'checkpoint: consumes a signal',
  'checkpoint: refused',
  'suspension: scheduled',
  'suspension: queued',
  'suspension: promoted',
  'signal: delivered',
  'signal: stored',
  'signal: already_terminal',
  'signal: forwarded',
  'signal: unread at completion',
  'replay: inherits checkpoints',
  'replay: inherits signals',
  'replay: inherits a late signal',
] as const

const value = fc.constantFrom<(string | Uint8Array)[]>('', 'null', '{"n":"ü\\n"}', new Uint8Array([0, 255, 10]))
/** One name is a prefix of another. */
const NAMES = ['paid', 'paid ü|1']
const age = fc.constantFrom(0, 0, 0, 1, 2, 4)
const failure = { code: 'HANDLER_ERROR', message: 'failed', name: 'Error' }
const DEAD = { kind: 'dead', code: 'PERMANENT', failure, crashes: 0 } as const
const retry = { kind: 'fixed', attempts: 4, baseMs: 50, capMs: 50, jitter: 0 } as const

/** Returns a job that has run recently, or one that was enqueued recently. */
const target = fc.record({ hasRun: fc.constantFrom(true, true, true, false), age }).map(
  ({ hasRun, age }) =>
    (pair: Pair): string =>
      (hasRun ? pair.leases.at(-1 - age)?.id : pair.ids.at(-1 - age)) ?? 'a/none',
)

const signal = fc.record({
  name: fc.constantFrom(...NAMES),
  key: fc.constantFrom('1', '2', '3', '4', '5', 'ü 6'),
  value,
  keepIf: fc.constantFrom(undefined, undefined, 'dlq' as const, 'cancelled' as const),
})
type SignalChoice = typeof signal extends fc.Arbitrary<infer Choice> ? Choice : never

async function sendSignals(pair: Pair, choices: readonly (readonly [string, SignalChoice])[]): Promise<void> {
  const signals = choices.map(([id, { keepIf, ...fields }]) => ({ id, ...fields, ...(keepIf && { keepIf }) }))
  const { outcomes } = await pair.send('job.signal', { signals })
  for (const outcome of outcomes) pair.cases.add(`signal: ${typeof outcome === 'string' ? outcome : 'forwarded'}`)
}

const signals = fc.array(fc.tuple(target, signal), { minLength: 1, maxLength: 3 }).map(
  (choices): Command =>
    (pair) =>
      sendSignals(
        pair,
        choices.map(([idIn, choice]) => [idIn(pair), choice]),
      ),
)

const stepsOf = async (pair: Pair, id: string): Promise<JobSteps | null> =>
  (await pair.send('job.steps', { queries: [{ id, after: 0 }] })).jobs[0] ?? null

const checkpoints = fc.record({
  values: fc.array(value, { maxLength: 3 }),
  isResent: fc.boolean(),
  taken: fc.constantFrom(null, 0, 0, 1),
})
type CheckpointChoice = typeof checkpoints extends fc.Arbitrary<infer Choice> ? Choice : never

/** The first checkpoint may have a known number, and the last may consume a signal. */
function updateAfter(stored: JobSteps, { values, isResent, taken }: CheckpointChoice): JobUpdate {
  const lastNumber = stored.steps.at(-1)?.number ?? 0
  const firstNumber = isResent && lastNumber > 0 ? lastNumber : lastNumber + 1
  const takes = taken === null ? undefined : stored.signals[taken]?.number
  const steps = values.map((value, index) => {
    const number = firstNumber + index
    const isTaking = takes !== undefined && number > lastNumber && index === values.length - 1
    return { number, head: `{"name":"ü ${number}"}`, value, ...(isTaking && { takes }) }
  })
  return { progress: null, lines: [], maxLogLines: 3, ...(steps.length > 0 && { steps }) }
}

/** A worker stores the start of a wait for a signal or a limit before it suspends the job. */
const withOpenWait = (choice: CheckpointChoice): CheckpointChoice => ({ ...choice, values: [...choice.values, ''] })

function noteCheckpoints(pair: Pair, { steps = [] }: JobUpdate, before: JobSteps, isApplied: boolean): void {
  for (const { number, takes } of steps) {
    if (!isApplied) pair.cases.add('checkpoint: refused')
    else if (takes !== undefined) pair.cases.add('checkpoint: consumes a signal')
    else
      pair.cases.add(before.steps.some((step) => step.number === number) ? 'checkpoint: resent' : 'checkpoint: stored')
  }
}

const ending = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      kind: fc.constant('wait' as const),
      delayMs: fc.constantFrom(0, 50, 5_000, 5_000),
      awaits: fc.oneof(fc.constant(NAMES), fc.subarray(NAMES)),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('release' as const), started: fc.boolean(), delayMs: fc.constant(50) }),
  },
  {
    weight: 1,
    arbitrary: fc.constant({ kind: 'retry', delayMs: 0, failure, crashes: 0, retry, maxAttempts: 4 } as const),
  },
  { weight: 1, arbitrary: fc.constant({ kind: 'complete', output: null, outputRetentionMs: null } as const) },
  { weight: 2, arbitrary: fc.constant(DEAD) },
)

/** Like `claimFrom`, but enqueues a job if none was ready. */
async function claimAny(pair: Pair, plain: PlainJob, age: number): Promise<Lease | undefined> {
  const leaseCount = pair.leases.length
  const lease = await claimFrom(pair, 'a', age)
  if (pair.leases.length > leaseCount) return lease
  await pair.send('job.enqueue', {
    jobs: [{ ...plain, id: newId(pair, 'a'), queue: 'a', runAt: null, deadlineAt: null }],
  })
  return claimFrom(pair, 'a', age)
}

/** One run of a job with steps. A signal may arrive after the run has read the signals, and the ack may be resent. */
const runWith = (plain: PlainJob) =>
  fc
    .record({
      age: fc.constantFrom(0, 0, 0, 0, 0, 1, 2),
      early: checkpoints,
      last: checkpoints,
      lateSignal: fc.option(signal, { freq: 2 }),
      ending,
      next: fc.option(fc.oneof(signal, fc.constant('promote' as const)), { freq: 3 }),
      isResent: fc.constantFrom(false, false, false, true),
    })
    .map(
      ({ age, early, last, lateSignal, ending, next, isResent }): Command =>
        async (pair) => {
          const lease = await claimAny(pair, plain, age)
          const atStart = lease && (await stepsOf(pair, lease.id))
          if (!lease || !atStart) return
          const first = updateAfter(atStart, early)
          const updated = await pair.send('job.update', { updates: [{ ...lease, ...first }] })
          noteCheckpoints(pair, first, atStart, updated.ackResults[0] === 'applied')
          const seen = (await stepsOf(pair, lease.id)) ?? atStart
          if (lateSignal !== null) await sendSignals(pair, [[lease.id, lateSignal]])
          const isDelay = ending.kind === 'wait' || ending.kind === 'release'
          const base = {
            ...lease,
            update: updateAfter(seen, isDelay ? withOpenWait(last) : last),
            durationMs: 1,
            retentionMs: 100,
          }
          const ack: Ack =
            ending.kind === 'wait' ? { ...base, ...ending, signalsSeen: seen.signalCount } : { ...base, ...ending }
          const { ackResults, unreadSignals } = await pair.send('job.ackAndClaim', {
            acks: [ack],
            claims: [],
            resend: false,
          })
          if (isResent) await pair.send('job.ackAndClaim', { acks: [ack], claims: [], resend: true })
          const [job] = (await pair.send('job.get', { ids: [lease.id] })).jobs
          // A worker ends this delay itself. Redis cannot tell it from a suspension, so any other promotion adds a signal.
          if (job && ending.kind === 'release' && !ending.started)
            await pair.send('job.promote', { ids: [job.id], releasedBy: [job.leaseEpoch] })
          noteCheckpoints(pair, base.update, seen, ackResults[0] === 'applied')
          if (unreadSignals !== undefined) pair.cases.add('signal: unread at completion')
          if (ending.kind === 'wait' && ending.delayMs > 0 && ackResults[0] === 'applied')
            pair.cases.add(`suspension: ${job?.state}`)
          if (next === 'promote') await promoteJob(pair, lease.id, {})
          else if (next !== null) await sendSignals(pair, [[lease.id, next]])
        },
    )

type PromoteOptions = Omit<Request<'job.promote'>, 'ids'>

async function promoteJob(pair: Pair, id: string, options: PromoteOptions): Promise<void> {
  const [job] = (await pair.send('job.get', { ids: [id] })).jobs
  // With `releasedBy`, stores may report a missing job in two ways.
  if (job == null) return
  const { outcomes } = await pair.send('job.promote', { ids: [id], ...options })
  await stepsOf(pair, id)
  if (outcomes[0] === 'promoted' && job.awaits !== undefined) pair.cases.add('suspension: promoted')
}

const promote = fc
  .tuple(
    target,
    fc.constantFrom<PromoteOptions[]>(
      {},
      { keepsWaits: true },
      { releasedBy: [1] },
      { releasedBy: [2] },
      { delayedBy: 0 },
      { delayedBy: 1 },
    ),
  )
  .map(
    ([idIn, options]): Command =>
      (pair) =>
        promoteJob(pair, idIn(pair), options),
  )

/** Dead-letters a job, and continues a finished one. A signal may reach that job after the client has read its signals. */
const replayWith = (plain: PlainJob) =>
  fc.record({ age, lateSignal: fc.option(signal, { freq: 3 }), resumes: fc.constantFrom(true, true, true, false) }).map(
    ({ age, lateSignal, resumes }): Command =>
      async (pair) => {
        const lease = await claimAny(pair, plain, 0)
        const acks = lease === undefined ? [] : [{ ...lease, ...DEAD, durationMs: 1, retentionMs: 100 }]
        await pair.send('job.ackAndClaim', { acks, claims: [], resend: false })
        const ids = [...new Set(pair.leases.map(({ id }) => id))].filter((id) => id.startsWith('a/'))
        const { states } = await pair.send('job.states', { ids })
        const source = ids.filter((_, index) => isTerminal(states[index] ?? 'running')).at(-1 - age)
        const stored = source === undefined ? null : await stepsOf(pair, source)
        if (source === undefined || stored === null) return
        if (lateSignal !== null) await sendSignals(pair, [[source, { ...lateSignal, keepIf: 'dlq' }]])
        const id = newId(pair, 'a')
        const job: JobDefinition = { ...plain, id, queue: 'a', runAt: null, deadlineAt: null, replayOf: source }
        const inherited = {
          steps: stored.steps.map(({ at: _, ...step }) => step),
          signals: stored.signals.map(inheritedSignal),
          signalsSeen: stored.signalCount,
        }
        const request = { jobs: [resumes ? { ...job, ...inherited } : job] }
        if ((await pair.send('job.enqueue', request)).results[0]?.outcome === 'refused') {
          // A bulk replay tries again with the same id, so a store may keep the checkpoints of a refused replay.
          await pair.send('job.replays', { ids: [source] })
          await pair.send('queue.policy', { changes: [{ queue: 'a', enqueueRate: null }] })
          await pair.send('job.enqueue', request)
        }
        if (!resumes) await pair.send('job.linkReplays', { links: [{ source, replay: id }] })
        await pair.send('job.replays', { ids: [source, id] })
        const { steps = [], signals = [] } = (await stepsOf(pair, id)) ?? {}
        if (steps.length > 0) pair.cases.add('replay: inherits checkpoints')
        if (signals.length > 0) pair.cases.add('replay: inherits signals')
        if (signals.length > stored.signals.length) pair.cases.add('replay: inherits a late signal')
      },
  )

const read = fc.record({ idIn: target, after: fc.nat(3), headsOnly: fc.boolean(), firstOnly: fc.boolean() }).map(
  ({ idIn, after, ...options }): Command =>
    async (pair) => {
      await pair.send('job.steps', { queries: [{ id: idIn(pair), after }], ...options })
    },
)

/** With their weights, for `fc.oneof`. */
export const stepCommands = (plain: PlainJob) => [
  { weight: 6, arbitrary: runWith(plain) },
  { weight: 2, arbitrary: signals },
  { weight: 1, arbitrary: promote },
  { weight: 2, arbitrary: replayWith(plain) },
  { weight: 1, arbitrary: read },
]
