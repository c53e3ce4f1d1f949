/** What crosses between the main thread and the one that renews leases on a connection of its own: plain data, both ways. */

import type { PostgresPlace } from '../postgres/jobs/lease/renewer.ts'
import type { RedisPlace } from '../redis/jobs/renewer.ts'
import type { Login } from '../shared/login.ts'
import type { LeaseTerms } from './lease-policy.ts'

/** Where the leases are, in a form that can cross to a thread. */
export type LeasePlace = RedisPlace | PostgresPlace

export interface LeaseTableMessage {
  readonly kind: 'board'
  readonly id: number
  readonly terms: LeaseTerms
  readonly pages: readonly SharedArrayBuffer[]
  /** Whose leases they are, where a thread has those of several stores. */
  readonly scope: number
}

/** Handed to the thread when it starts. */
export interface KeeperData {
  readonly place: LeasePlace
  /** What the clock of the main thread showed when the one that all threads share showed nothing. */
  readonly originMs: number
  readonly boards: readonly LeaseTableMessage[]
  /** Who to log in as is asked for each connection. */
  readonly isAsking: boolean
}

/** What every thread is told that renews leases. */
export type ToStandIn =
  | LeaseTableMessage
  | { readonly kind: 'page'; readonly id: number; readonly memory: SharedArrayBuffer }
  | { readonly kind: 'end'; readonly id: number }

export type ToKeeper = ToStandIn | { readonly kind: 'login'; readonly login: Login } | { readonly kind: 'close' }

/** `refused`: the store will have nothing to do with it, whatever the number of tries. */
export type FromKeeper =
  { readonly kind: 'ready' } | { readonly kind: 'login' } | { readonly kind: 'refused'; readonly message: string }
