/** Builds the replay of a finished job. `replay-children.ts` adds the replays of its descendants. */

import { lacksCodecFor } from '../../actors/kernel/blobs.ts'
import { childrenOf } from '../../actors/kernel/store-reads.ts'
import { encodeValue } from '../../backends/codec.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { requireReadable } from '../../backends/value/envelope.ts'
import type { Clock } from '../../core/clock.ts'
import { invalidArgument } from '../../core/errors.ts'
import { withHookTrigger } from '../../core/hooks.ts'
import type { JobDefinition } from '../../core/job.ts'
import { parseQueueName } from '../../core/options/config.ts'
import { originOf, replayMetadata, withLabel, withOrigin, withValidation } from '../../core/origin.ts'
import type { Warn } from '../../core/telemetry.ts'
import { parseRunAt } from '../../core/time/instant.ts'
import type { ReplayOptions } from '../../definitions/job-requests.ts'
import { type ChainContext, warnIfChildrenKeepWaiting } from '../dependencies/replay-chain.ts'
import type { EnqueueManyContext } from './enqueue-many.ts'

export interface ReplayContext extends Pick<EnqueueManyContext, 'backend'> {
  readonly clock: Clock
  readonly definition: Pick<EnqueueManyContext['definition'], 'ulid' | 'payloadBytesMax'>
}

/** Returns the replay without storing it. It inherits the source's children, so its output is retained for them. */
export async function buildReplay(
  source: StoredJob,
  options: ReplayOptions,
  context: ReplayContext & ChainContext,
): Promise<JobDefinition> {
  const replay = replayed(source, options, context)
  if ('input' in options) warnIfSequenceIsKept(source, context.warn)
  const children = await childrenOf(source, context.backend)
  if (children.length === 0) return replay
  await warnIfChildrenKeepWaiting({ source, queue: replay.queue, children }, context)
  return { ...replay, children: [...children, ...(replay.children ?? [])] }
}

/** Copies the source's settings into a new job, and applies the replay options. */
export function replayed(
  source: StoredJob,
  options: ReplayOptions,
  { definition, clock, backend }: ReplayContext,
): JobDefinition {
  // A process without the codec would store the edited input of an encrypted job as plain text.
  if ('input' in options && lacksCodecFor(backend, source.payload)) requireReadable(source.payload)
  const queue = options.queue === undefined ? source.queue : parseQueueName(options.queue, 'queue')
  if (queue !== source.queue && originOf(source.metadata)?.entity !== undefined)
    throw invalidArgument(
      'queue',
      `the state of this message's entity is in the queue '${source.queue}'. Omit the option`,
    )
  // Only a replay in the same topic keeps the source's partition and position. A different topic rejects the replay.
  const { keyHash, position } = queue === source.queue ? source : {}
  const { deduplication } = source
  const isDeadlinePast = source.deadlineAt !== null && source.deadlineAt <= clock.now()
  const metadata = replayMetadata(withSendTime(source), clock.now())
  return withHookTrigger({
    id: `${queue}/${definition.ulid()}`,
    type: source.type,
    queue,
    payload: 'input' in options ? encodeValue(options.input, 'input', definition.payloadBytesMax) : source.payload,
    priority: source.priority,
    runAt: options.runAt === undefined ? null : parseRunAt(options.runAt, 'runAt', clock.now()),
    delayMs: 0,
    // An expired deadline would dead-letter the replay before it could start.
    deadlineAt: isDeadlinePast ? null : source.deadlineAt,
    timeoutMs: source.timeoutMs,
    maxAttempts: source.maxAttempts,
    maxAttemptsFixed: source.maxAttemptsFixed,
    retry: source.maxAttemptsFixed ? source.retry : null,
    maxCrashes: source.maxCrashes,
    idempotencyKey: null,
    concurrencyKey: source.concurrencyKey,
    // The label describes the old input, and only the job definition could compute another.
    metadata: 'input' in options ? withValidation(withLabel(metadata, null), false) : metadata,
    traceId: source.traceId,
    keepResultMs: source.keepResultMs,
    replayOf: source.id,
    ...(source.sequence !== undefined && { sequence: source.sequence }),
    ...(keyHash !== undefined && { keyHash }),
    // The replays of a graph keep the order of their sources, so no replay is ahead of a replay that it waits for.
    ...(position !== undefined && { position }),
    // As a unique job, the replay can neither overlap with the key's current job nor overwrite its newer input. A
    // throttle does not apply, because it limits only the enqueues of the application.
    ...(deduplication !== undefined &&
      deduplication.kind !== 'throttle' && { deduplication: { kind: 'unique', key: deduplication.key } }),
  })
}

/** A replay that takes the place of an entity's dead head also takes its time, so that no later timer runs first. */
function withSendTime({ metadata, state, createdAt }: StoredJob): StoredJob['metadata'] {
  const { entity, holdsSequence } = originOf(metadata) ?? {}
  if (entity === undefined || holdsSequence === undefined) return metadata
  const { sentAt = createdAt, ...address } = entity
  return withOrigin(metadata, { entity: state === 'dlq' ? { ...address, sentAt } : address })
}

/** Call this when a job's input is replaced without its definition, which alone could compute the key again. */
export function warnIfSequenceIsKept(job: StoredJob, warn: Warn): void {
  if (job.sequence === undefined || originOf(job.metadata)?.entity !== undefined) return
  warn(
    { code: 'SEQUENCE_KEY_KEPT', job_id: job.id },
    'the new input of an update or a replay keeps the sequence key of the job. If it belongs to another key, enqueue a new job instead',
  )
}
