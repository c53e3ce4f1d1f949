/** The reason of a pause is not encoded, so with a codec it must not quote an error. */
import { PAUSE_REASON } from '../../core/snooze.ts'

export function withoutErrorReasons<Request extends { readonly changes: readonly object[] }>(
  request: Request,
): Request {
  const changes = request.changes.map((change) => {
    const { pause } = Object(change)
    return pause?.reason?.startsWith(PAUSE_REASON) ? { ...change, pause: { ...pause, reason: PAUSE_REASON } } : change
  })
  return { ...request, changes }
}
