/**
 * Applies the `codec` option. It decorates a backend, encodes the values in each request and decodes those in each
 * reply. The rest of the engine and the handler threads see plain values, and the store never does.
 */

import type { Backend } from '../../backends/backend.ts'
import type { MessageType, Reply, Request } from '../../backends/protocol/index.ts'
import type { TransactionalEnqueue } from '../../backends/transactional.ts'
import { blobRefOf } from '../../backends/value/blob-ref.ts'
import { isWrapped, unwrapPayload, wrapPayload } from '../../backends/value/envelope.ts'
import type { Warn } from '../../core/telemetry.ts'
import type { Codec } from '../../core/values/codec.ts'
import { warnOnce } from '../../core/warnings.ts'
import { MESSAGE_VALUES, type MessageValues, mapDefinition, mapField } from './message-values.ts'
import type { Transform } from './stored-errors.ts'

export function withCodec(backend: Backend, codec: Codec, warn: Warn): Backend {
  const checkInputs = plainInputCheck(warn)
  const wrap: Transform = (payload) => wrapPayload(payload, codec)
  const unwrap: Transform = (payload) => unwrapPayload(payload, codec)
  return {
    name: backend.name,
    role: backend.role,
    archive: backend.archive,
    get capabilities() {
      return backend.capabilities
    },
    get limits() {
      return backend.limits
    },
    transactional: backend.transactional && transactionalWithCodec(backend.transactional, codec, wrap),
    async call<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>> {
      const values: MessageValues<T> = MESSAGE_VALUES[type]
      const reply = await backend.call(type, values.request?.(request, wrap) ?? request)
      if (type === 'job.ackAndClaim') checkInputs(reply as Reply<'job.ackAndClaim'>)
      return values.reply?.(reply, unwrap) ?? reply
    },
    subscribe: (queues, listener, onCancel) => backend.subscribe(queues, listener, onCancel),
    onJobsFinished: (...args) => backend.onJobsFinished(...args),
    onChange: (listener) => backend.onChange(listener),
    ...(backend.serverChanges && { serverChanges: backend.serverChanges.bind(backend) }),
    keepLeases: (terms) => backend.keepLeases(terms),
    close: () => backend.close(),
  }
}

/**
 * Warns of claimed inputs that are not encoded. It warns once per job type, as a whole backlog may predate the codec.
 */
function plainInputCheck(warn: Warn): (reply: Reply<'job.ackAndClaim'>) => void {
  const scope = {}
  return ({ claimResults }) => {
    for (const { jobs } of claimResults)
      for (const { id, type, payload } of jobs) {
        if (isWrapped(payload) && (blobRefOf(payload)?.form ?? 'envelope') === 'envelope') continue
        warnOnce(
          scope,
          { warn },
          { code: 'PLAIN_INPUT', job_id: id, type },
          'the input of a job is stored without the codec, so it is not encrypted. Its producer has no codec, or enqueues with SQL',
        )
      }
  }
}

function transactionalWithCodec(writer: TransactionalEnqueue, codec: Codec, wrap: Transform): TransactionalEnqueue {
  return {
    dialect: writer.dialect,
    codec,
    enqueue: (job) => writer.enqueue(mapDefinition(job, wrap)),
    written: (job, result, onEnd) => writer.written?.(job, result, onEnd),
    publish: (events) => writer.publish(mapField(events, 'payload', wrap)),
    published: (...args) => writer.published?.(...args),
    recordWrite: (...args) => ({ ...writer.recordWrite(...args), needsCodec: true }),
    toError: (cause) => writer.toError(cause),
  }
}
