/** Cuts a connection at a chosen future request, losing either the request or its reply. */
import type { FaultProxy } from '../../../support/servers/proxy.ts'

export interface Place {
  /** The 1-based position among the requests that match `counts`. */
  readonly nth: number
  readonly counts: (request: Buffer) => boolean
}

export function severAt(
  proxy: FaultProxy,
  { nth, counts }: Place,
  lost: 'request' | 'reply',
  isAnswered: (reply: Buffer) => boolean = () => true,
): void {
  let seen = 0
  const isPlace = (request: Buffer): boolean => {
    if (!counts(request)) return false
    seen += 1
    return seen === nth
  }
  if (lost === 'reply') {
    proxy.set({ mode: 'cutReply', when: isPlace, until: isAnswered, times: 1 })
    return
  }
  const when = (request: Buffer): boolean => {
    const isHit = isPlace(request)
    if (isHit) setImmediate(() => proxy.reset())
    return isHit
  }
  proxy.set({ mode: 'dropRequests', when, times: 1 })
}
