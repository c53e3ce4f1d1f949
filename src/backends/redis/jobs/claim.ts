/**
 * Decodes the reply of a claim script into leased jobs. The reply omits the tokens: the script and this file build the
 * same token from the same parts.
 */

import type { JobId } from '../../../core/job.ts'
import type { Claim, ClaimedJob, ClaimResult, Throttle } from '../../protocol/index.ts'
import { leaseToken, nextEpochUs } from '../../rules.ts'
import { Load } from '../../shared/claim-bytes.ts'
import type { RedisReply } from '../connection/servers.ts'
import { bufferOf, listOf, numberOf, optionalNumber, optionalText, textOf } from '../reply.ts'
import { type ClaimedDefinition, NEVER, unpackClaimed } from './definition.ts'
import { parseRun, parseTerms, type Run, type Terms } from './record.ts'

/** The parts of a lease token. `nowUs` is the server's time. */
export interface Claimant {
  readonly queue: string
  readonly workerId: string
  readonly nonce: string
  /** The ordinal of the first job. */
  readonly ordinal: number
  readonly nowUs: number
}

interface Leased {
  readonly id: string
  readonly queue: string
  readonly token: string
  readonly attempt: number
  readonly crashes: number
  readonly terms: Terms | null
  readonly nowMs: number
  readonly startedAt: number
  /** null if the job has never run or been moved. */
  readonly runAt: number | null
  /** An earlier run may have stored steps. */
  readonly isResumed: boolean
}

function claimedJob(definition: ClaimedDefinition, leased: Leased): ClaimedJob {
  const { options, deadlineAt } = definition
  const { terms } = leased
  const job: ClaimedJob & { concurrencyKey?: string } = {
    id: leased.id,
    type: definition.type,
    queue: leased.queue,
    payload: definition.payload,
    token: leased.token,
    attempt: leased.attempt,
    maxAttempts: terms?.maxAttempts ?? definition.maxAttempts,
    maxAttemptsFixed: options.maxAttemptsFixed ?? false,
    crashes: leased.crashes,
    maxCrashes: definition.maxCrashes,
    retry: terms?.retry ?? options.retry ?? null,
    timeoutMs: options.timeoutMs ?? null,
    deadlineAt,
    deadlineInMs: deadlineAt === null ? null : deadlineAt - leased.nowMs,
    metadata: options.metadata ?? null,
    traceId: options.traceId ?? null,
    keepResultMs: options.keepResultMs ?? null,
    waitedMs: Math.max(0, leased.startedAt - (leased.runAt ?? definition.runAt)),
  }
  if (typeof options.concurrencyKey === 'string') job.concurrencyKey = options.concurrencyKey
  return leased.isResumed || options.resumed === true ? { ...job, resumed: true } : job
}

/** The jobs of a claim. For a corrupt job, only its id and token are known. */
export interface ParsedClaimResult {
  readonly jobs: readonly ClaimedJob[]
  readonly damaged: readonly { readonly local: string; readonly token: string }[]
}

/** The reply of `job_claim.lua` and `job_ack_and_claim.lua`, apart from the ack results. */
export interface ClaimReply extends ParsedClaimResult {
  readonly nowMs: number
  /** The letters are listed in `claim_and_reply.lua`, `claim_heads.lua` and `job_ack_and_claim.lua`. */
  readonly flags: string
  readonly nextDueAt: number | null
  readonly throttle: string | null
}

export function readClaimReply(reply: readonly RedisReply[], claimant: Omit<Claimant, 'nowUs'>): ClaimReply {
  const [, time, flags, nextDue, ids, definitions, previousRuns, terms, throttle] = reply
  const { queue, workerId, nonce, ordinal } = claimant
  const nowUs = numberOf(time)
  const dueAt = optionalNumber(nextDue)
  const { jobs, damaged } = readClaimResult([ids, definitions, previousRuns, terms], {
    queue,
    workerId,
    nonce,
    ordinal,
    nowUs,
  })
  return {
    jobs,
    damaged,
    nowMs: Math.floor(nowUs / 1000),
    flags: textOf(flags),
    nextDueAt: dueAt === NEVER ? null : dueAt,
    throttle: optionalText(throttle),
  }
}

/** Decodes `ids, definitions, previous runs, terms`. The last two are empty if no job has run before. */
export function readClaimResult(reply: readonly (RedisReply | undefined)[], claimant: Claimant): ParsedClaimResult {
  const { queue, workerId, nonce, ordinal, nowUs } = claimant
  const [ids = [], definitions, before, terms] = reply.map(listOf)
  const nowMs = Math.floor(nowUs / 1000)
  const jobs: ClaimedJob[] = []
  const damaged: { local: string; token: string }[] = []
  ids.forEach((id, index) => {
    const previous = optionalText(before?.[index])
    const run = previous === null || previous === '' ? null : parseRun(previous)
    const token = leaseToken(nextEpochUs(run?.leaseEpoch ?? 0, nowUs), workerId, nonce, ordinal + index)
    const local = textOf(id)
    try {
      jobs.push(
        claimedJob(unpackClaimed(bufferOf(definitions?.[index])), {
          id: `${queue}/${local}`,
          queue,
          token,
          attempt: (run?.attempts ?? 0) + 1,
          crashes: run?.crashes ?? 0,
          terms: termsOf(terms?.[index]),
          nowMs,
          startedAt: nowMs,
          runAt: run?.runAt ?? null,
          isResumed: run !== null && run.leaseEpoch !== null,
        }),
      )
    } catch {
      damaged.push({ local, token })
    }
  })
  return { jobs, damaged }
}

function termsOf(reply: RedisReply | undefined): Terms | null {
  const text = optionalText(reply)
  return text === null ? null : parseTerms(text)
}

/** Decodes a job that an earlier claim already leased. */
export function readLeasedJob(
  parts: readonly [id: RedisReply, definition: RedisReply, run: RedisReply, terms: RedisReply],
  at: { readonly queue: string; readonly nowMs: number; readonly isResumed: boolean },
): ClaimedJob {
  const [id, definition, runText, terms] = parts
  const run: Run = parseRun(textOf(runText))
  return claimedJob(unpackClaimed(bufferOf(definition)), {
    id: `${at.queue}/${textOf(id)}`,
    queue: at.queue,
    token: run.token,
    attempt: run.attempts,
    crashes: run.crashes,
    terms: termsOf(terms),
    nowMs: at.nowMs,
    startedAt: run.startedAt ?? at.nowMs,
    runAt: run.runAt,
    isResumed: at.isResumed,
  })
}

// Accumulates the result of one claim across its queues.

/** The claimed jobs and the state of a queue after one script call. */
export interface QueueView {
  readonly more: boolean
  readonly dueInMs: number | null
  readonly isDeadlined: boolean
  readonly isLimited: boolean
  readonly throttle: Throttle | null
  readonly jobs: readonly ClaimedJob[]
}

export class ClaimState {
  readonly deadlined: JobId[] = []
  private readonly jobs: ClaimedJob[]
  private readonly limit: number
  private readonly load: Load
  private more = false
  private dueInMs: number | null = null
  private readonly throttled: Throttle[] = []
  private readonly limited = new Set<string>()

  constructor(
    readonly claim: Claim,
    leased: readonly ClaimedJob[],
  ) {
    this.jobs = [...leased]
    this.load = new Load(claim.bytes)
    this.limit = leased.length > 0 ? leased.length : claim.limit
  }

  get count(): number {
    return this.jobs.length
  }

  get left(): number {
    return this.load.isFull ? 0 : this.limit - this.jobs.length
  }

  get isFull(): boolean {
    return this.left <= 0
  }

  add(jobs: readonly ClaimedJob[]): void {
    this.jobs.push(...jobs)
    for (const { payload } of jobs) this.load.add(payload.length)
  }

  limits(queue: string, { isLimited, throttle }: QueueView): void {
    if (isLimited) this.limited.add(queue)
    if (throttle !== null) this.throttled.push(throttle)
  }

  addRemainingWork(more: boolean, dueInMs: number | null): void {
    this.more ||= more
    if (dueInMs !== null) this.dueInMs = Math.min(this.dueInMs ?? dueInMs, dueInMs)
  }

  /** Records that a queue was skipped, so more jobs may be available. */
  unvisited(): void {
    this.more = true
  }

  result(): ClaimResult {
    return {
      jobs: this.jobs,
      more: this.more,
      dueInMs: this.dueInMs,
      deadlined: this.deadlined,
      ...(this.throttled.length > 0 && { throttled: this.throttled }),
      ...(this.limited.size > 0 && { limited: [...this.limited] }),
    }
  }
}
