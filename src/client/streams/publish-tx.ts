/** Publishes events inside the caller's transaction, in the same way as `enqueueTx` enqueues a job. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import {
  awaitSteps,
  runSteps,
  type TransactionalEvent,
  type TransactionalPublished,
} from '../../backends/transactional.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { UnplacedEvent } from '../../definitions/stream.ts'
import { hashOfKey } from '../../partitions/partition.ts'
import type { AsynchronousTransaction, SynchronousTransaction } from '../../transactions/caller-transaction.ts'
import { warnIfOutsideTransaction } from '../../transactions/outside-write.ts'
import { afterEarlierWrites, throughTransaction, toHoldfastError, transactionalStore } from '../jobs/enqueue-tx.ts'
import type { StreamContext, StreamLog } from './stream-log.ts'

interface Prepared {
  readonly log: StreamLog
  readonly events: readonly UnplacedEvent[]
}

type Positions = readonly TransactionalPublished[]

/**
 * `prepare` validates the caller's arguments before anything is written. Errors are thrown inside an open synchronous
 * transaction, and are rejections otherwise.
 */
export const publishTx = (
  { backend, warn }: StreamContext,
  transaction: unknown,
  prepare: () => Prepared,
): Promise<Positions> =>
  throughTransaction(backend, transaction, {
    writeSync: (caller) => traced(prepare(), (prepared) => publishSync(backend, caller, prepared)),
    writeAsync: async (caller) =>
      traced(prepare(), (prepared) => publishAsync({ backend, warn }, caller, prepared, transaction as object)),
  })

const traced = <T>({ log, events }: Prepared, store: (prepared: Prepared) => T): T =>
  log.traced(events, (withTrace) => store({ log, events: withTrace }))

/** Events without a key all go to one partition, which preserves their order. */
function withPartitionHashes({ log, events }: Prepared): readonly TransactionalEvent[] {
  const keylessHash = log.nextKeylessHash()
  return events.map((event) => {
    const hash = event.key === null ? keylessHash : hashOfKey(event.key)
    return { ...event, stream: log.name, hash }
  })
}

function publishSync(backend: BackendActor, caller: SynchronousTransaction, prepared: Prepared): Positions {
  const store = transactionalStore(backend, caller)
  const events = withPartitionHashes(prepared)
  const [firstEvent] = events
  if (firstEvent === undefined) return []
  try {
    const positions = runSteps(store.publish(events), caller.execute)
    if (positions === null) throw noStream(firstEvent.stream)
    store.published?.(firstEvent.stream, positions, null)
    return positions
  } catch (error) {
    throw toHoldfastError(store, error)
  }
}

async function publishAsync(
  { backend, warn }: Pick<StreamContext, 'backend' | 'warn'>,
  caller: AsynchronousTransaction,
  prepared: Prepared,
  transaction: object,
): Promise<Positions> {
  const store = transactionalStore(backend, caller)
  const events = withPartitionHashes(prepared)
  const [firstEvent] = events
  if (firstEvent === undefined) return []
  try {
    const uploading = backend.blobs?.upload((transform) =>
      events.map((event) => ({ ...event, payload: transform(event.payload) })),
    )
    // A small event must not overtake an earlier one that is being uploaded.
    uploading?.catch(() => undefined)
    const sent = backend.blobs ? await afterEarlierWrites(transaction, async () => (await uploading) ?? events) : events
    const probing = caller.probe()
    if (probing !== null) await probing
    let positions = await awaitSteps(store.publish(sent), caller.execute)
    if (positions === null && backend.backend.limits.hasRowLocks) {
      // With row locks, creating the stream does not wait for the caller's transaction. That transaction sees the new
      // stream unless it uses a stricter isolation level.
      await prepared.log.reopen()
      positions = await awaitSteps(store.publish(sent), caller.execute)
    }
    if (positions === null) throw noStream(firstEvent.stream)
    store.published?.(firstEvent.stream, positions, caller.onEnd ?? null)
    await warnIfOutsideTransaction(caller, warn)
    return positions
  } catch (error) {
    throw toHoldfastError(store, error)
  }
}

/** The error for a publish that returned null. Creating the stream would block on the transaction or be invisible. */
const noStream = (stream: string): HoldfastError =>
  new HoldfastError(
    'INVALID_STATE',
    `the stream ${stream} does not exist and cannot be created inside a transaction. Create it first, for example with await hf.stream('${stream}').groups()`,
    { details: { stream } },
  )
