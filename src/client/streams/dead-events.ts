/**
 * Dead letters for events that a consumer skipped. Each one is a job with a queue and type specific to the group.
 * Replaying the job delivers the event to the consumer again, without moving the group's offset.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { BatchFailure } from '../../actors/streams/batch-run.ts'
import { FEED, type StoredEvent } from '../../backends/protocol/index.ts'
import { invalidArgument } from '../../core/errors.ts'
import { isTerminal } from '../../core/job.ts'
import { LIMITS } from '../../core/options/config.ts'
import type { ConsumeHandler, ConsumeSettings } from '../../definitions/consumer.ts'
import { defineJob, handle, type InlineHandler, type JobContract } from '../../definitions/job-definition.ts'
import { type Retention, retentionIn } from '../../definitions/retention.ts'
import { type StreamEvent, toStreamEvent } from '../../definitions/stream.ts'
import type { WorkerOptions } from '../../worker/worker.ts'
import { type DefinitionContext, prepareJob, toTarget } from '../jobs/enqueue.ts'
import { accepted } from '../jobs/enqueue-errors.ts'

/**
 * The job is enqueued first and dead-lettered second. If the process dies in between, the job runs after this delay.
 */
const FALLBACK_DELAY_MS = 60_000
/** Allowance for the fields of an event other than its value. */
const ENVELOPE_BYTES = 8_192

export interface DeadEventsContext {
  readonly backend: BackendActor
  readonly retention: Retention
  readonly definition: DefinitionContext
}

/**
 * Returns the job definition for a group's dead letters. Throws INVALID_ARGUMENT if the combined names are too long.
 */
export function deadEventDefinition(stream: string, group: string, settings: ConsumeSettings): JobContract {
  // Each dead letter would produce a new feed event for the same consumer, which could loop forever.
  if (stream === FEED)
    throw invalidArgument(
      'onPoison',
      `'skip' is not supported on ${FEED}, because each dead letter would add another event to the feed`,
    )
  const queue = `${stream}.${group}`
  const { retry, timeoutMs, maxCrashes } = settings
  if (queue.length <= LIMITS.nameChars)
    return defineJob(`${stream}/${group}`, { queue, retry, timeout: timeoutMs ?? 0, maxCrashes })
  const problem = `with 'skip' the stream and group names can have at most ${LIMITS.nameChars - 1} characters together`
  throw invalidArgument('onPoison', problem)
}

/** Dead-letters an event and returns the job id. Repeating the call for the same event returns the same id. */
export async function deadLetterEvent(
  contract: JobContract,
  { event, failure }: { readonly event: StoredEvent; readonly failure: BatchFailure },
  { backend, retention, definition }: DeadEventsContext,
): Promise<string> {
  const { partition, offset, type } = event
  const metadata = { partition, offset, type }
  const options = { idempotencyKey: `${partition}/${offset}`, delay: FALLBACK_DELAY_MS, metadata }
  const room = { ...definition, payloadBytesMax: definition.payloadBytesMax + ENVELOPE_BYTES }
  const job = prepareJob(toTarget(contract), toStreamEvent(event, null), options, room)
  const { results } = await backend.ask('job.enqueue', { jobs: [job], resend: false })
  const [result] = results.map(accepted)
  const id = result?.id ?? job.id
  if (result !== undefined && isTerminal(result.state)) return id
  const keepMs = retentionIn(retention, contract.queue).deadMs
  await backend.ask('job.cancel', { ids: [id], force: true, keepMs, dead: failure.failure })
  return id
}

/** Returns the options of the worker that runs the replays of a group's dead letters. */
export function replayWorker(
  contract: JobContract,
  { id, stream, group, settings, handler }: Replaying,
): WorkerOptions<unknown> {
  const run = handle(contract as JobContract<StreamEvent, StreamEvent>, async (event, ctx) => {
    const { attempt, isLastAttempt, leaseEpoch: epoch, signal, log } = ctx
    const place = { stream, group, partition: event.partition }
    await handler([event], { ...place, attempt, isLastAttempt, epoch, missed: 0, signal, log })
  })
  return {
    ...{ id: `${id}.replays`, handlers: [run as InlineHandler<unknown>], concurrency: 1, prefetch: 0 },
    killGrace: settings.killGraceMs,
    maxBlocked: settings.maxBlockedMs,
  }
}

interface Replaying {
  readonly id: string
  readonly stream: string
  readonly group: string
  readonly settings: ConsumeSettings
  readonly handler: ConsumeHandler
}
