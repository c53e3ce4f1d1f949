/** A promise sees copies of the other actors, which never change. `toPromise` and `waitFor` must not wait for one. */
import type { AnyActorRef, Observer, Subscription } from 'xstate'
import { HoldfastError } from '../../core/errors.ts'

function cannotWait({ id }: AnyActorRef): HoldfastError {
  const problem = `a promise cannot wait for the running actor '${id}' with toPromise, waitFor or subscribe, because it runs in another job. Use onDone or onSnapshot, or handle the event 'xstate.done.actor.${id}'`
  return new HoldfastError('UNSUPPORTED', problem, { details: { actor: id } })
}

/** Ends each subscription at once: with the outcome of a finished actor, or else with UNSUPPORTED. */
export function endSubscriptions(actors: Iterable<AnyActorRef>): void {
  for (const actor of actors)
    actor.subscribe = (first?: unknown, error?: (error: unknown) => void, complete?: () => void): Subscription => {
      const observer = (typeof first === 'object' ? first : { error, complete }) as Observer<unknown>
      const snapshot = actor.getSnapshot()
      if (snapshot.status === 'active') observer.error?.(cannotWait(actor))
      else if (snapshot.status === 'error') observer.error?.(snapshot.error)
      else observer.complete?.()
      return { unsubscribe: () => undefined }
    }
}
