/**
 * Events that a consumer could not get past, as dead letters: jobs of a queue and a type of their own. A replay of one gives its event to the consumer once more, without moving the group.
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
import { type DefinitionContext, takeJob, toTarget } from '../jobs/enqueue.ts'
import { accepted } from '../jobs/enqueue-errors.ts'

/** The job is stored first and ended then. Should the process die in between, it runs after this time. */
const BETWEEN_MS = 60_000
/** What the rest of an event takes beside its value. */
const ENVELOPE_BYTES = 8_192

export interface DeadEventsContext {
  readonly backend: BackendActor
  readonly retention: Retention
  readonly definition: DefinitionContext
}

/** What those of a group are. Throws INVALID_ARGUMENT where the names are too long for one. */
export function deadEventContract(stream: string, group: string, settings: ConsumeSettings): JobContract {
  // Each would be an event itself, which the same consumer is given.
  if (stream === FEED)
    throw invalidArgument('onPoison', `'skip' makes jobs of events, and the end of each job is one of ${FEED}`)
  const queue = `${stream}.${group}`
  const { retry, timeoutMs, maxCrashes } = settings
  if (queue.length <= LIMITS.nameChars)
    return defineJob(`${stream}/${group}`, { queue, retry, timeout: timeoutMs ?? 0, maxCrashes })
  const problem = `with 'skip' the names of stream and group have at most ${LIMITS.nameChars - 1} characters together`
  throw invalidArgument('onPoison', problem)
}

/** Gives the id of the dead letter, which is the same one however often the event comes to this. */
export async function deadLetterEvent(
  contract: JobContract,
  { event, failure }: { readonly event: StoredEvent; readonly failure: BatchFailure },
  { backend, retention, definition }: DeadEventsContext,
): Promise<string> {
  const { partition, offset, type } = event
  const options = {
    ...{ idempotencyKey: `${partition}/${offset}`, delay: BETWEEN_MS },
    metadata: { partition, offset, type },
  }
  const room = { ...definition, payloadBytesMax: definition.payloadBytesMax + ENVELOPE_BYTES }
  const job = takeJob(toTarget(contract), toStreamEvent(event, null), options, room)
  const { results } = await backend.ask('job.enqueue', { jobs: [job], resend: false })
  const [result] = results.map(accepted)
  const id = result?.id ?? job.id
  if (result !== undefined && isTerminal(result.state)) return id
  const keepMs = retentionIn(retention, contract.queue).deadMs
  await backend.ask('job.cancel', { ids: [id], force: true, keepMs, dead: failure.failure })
  return id
}

/** The worker that runs replays of them. */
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
