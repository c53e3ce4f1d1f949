/** Detects live workers of a release before 0.8.0. */
import type { Reply, Request } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/options/config.ts'

const EARLIER_VERSION = /^0\.[0-7]\./

type ListWorkers = (request: Request<'worker.list'>) => Promise<Reply<'worker.list'>>

/** Returns a check that reads the worker list at most once per heartbeat interval. A failed read changes nothing. */
export function earlierWorkerCheck(listWorkers: ListWorkers, clock: Clock): () => Promise<boolean> {
  let answer = Promise.resolve(false)
  let readAt = Number.NEGATIVE_INFINITY
  return () => {
    if (clock.monotonic() - readAt < DEFAULTS.heartbeatMs) return answer
    readAt = clock.monotonic()
    const lastAnswer = answer
    answer = listWorkers({ forgetAfterMs: DEFAULTS.workerLiveMs, limit: DEFAULTS.workerListMax }).then(
      ({ workers }) => workers.some(({ version }) => EARLIER_VERSION.test(version)),
      () => lastAnswer,
    )
    return answer
  }
}
