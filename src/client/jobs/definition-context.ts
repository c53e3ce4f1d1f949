/** Builds the context that an enqueue needs: the id generator, the payload size limit and the middleware. */
import { createUlidFactory, nonce } from '../../core/random.ts'
import { withHook } from '../../definitions/middleware.ts'
import type { Engine } from '../../worker/engine.ts'
import type { DefinitionContext } from './enqueue.ts'

type EngineParts = Pick<Engine, 'clock' | 'random' | 'payloadBytesMax' | 'middleware'>

const SENDER_CHARS = 8

export function definitionContext({ clock, random, payloadBytesMax, middleware }: EngineParts): DefinitionContext {
  let sender: string | null = null
  return {
    ulid: createUlidFactory(clock, random),
    now: () => clock.now(),
    payloadBytesMax,
    middleware: withHook(middleware, 'enqueue'),
    sender: () => (sender ??= nonce(random).slice(0, SENDER_CHARS)),
  }
}
