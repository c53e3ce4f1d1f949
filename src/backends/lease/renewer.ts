/** One way to renew leases and nothing else: what a thread of its own needs of a store. */
import type { Clock, Timers } from '../../core/clock.ts'
import type { Random } from '../../core/random.ts'
import type { Reply, Request } from '../protocol/index.ts'
import type { ReadLogin } from '../shared/login.ts'
import type { RenewPartitions } from './partition-leases.ts'

export interface Renewer {
  /** `scope`: as the board of the leases says. */
  renew(request: Request<'lease.renew'>, scope: number): Promise<Reply<'lease.renew'>>
  readonly renewPartitions: RenewPartitions
  close(): Promise<void>
}

export interface RenewerOptions {
  readonly clock: Clock
  readonly timers: Timers
  readonly random: Random
  /** In place of what the location says. */
  readonly login?: ReadLogin
}

/** How long one look for the server may take before the thread gives up and another one is started. */
export const RENEWER_OPEN_MS = 60_000
