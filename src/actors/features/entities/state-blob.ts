/** Avoids a new upload of a large entity state that a message has not changed. */
import type { CompletionEffects } from '../../../backends/protocol/index.ts'
import type { Payload } from '../../../core/job.ts'
import type { BackendActor } from '../../kernel/backend-actor.ts'

const isSame = (left: Payload, right: Payload): boolean =>
  typeof left === 'string' || typeof right === 'string' ? left === right : Buffer.compare(left, right) === 0

/** `ref` refers to `loaded`. Changes `effects` in place, because the entity service recognizes a commit by identity. */
export function reuseStateBlob(
  { blobs }: BackendActor,
  effects: CompletionEffects,
  loaded: Payload,
  ref: Payload,
): void {
  const { entity } = effects
  if (entity?.content && isSame(entity.content.state, loaded) && blobs?.mayReuse(ref) === true)
    Object.assign(effects, { entity: { ...entity, content: { ...entity.content, state: ref } } })
}
