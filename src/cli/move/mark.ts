/** The marks that a move leaves in its two stores. They are all that a later run knows about an earlier one. */
import { resolve } from 'node:path'
import type { MoveMark } from '../../backends/mover.ts'
import { parseStoreUrl } from '../../backends/open.ts'
import { DEFAULT_SCHEMA } from '../../backends/postgres/connection/location.ts'
import { clientInternals } from '../../client/client-internals.ts'

/**
 * A source goes through these phases:
 * - `open`: a move has not closed it yet, or it was reopened.
 * - `leaving`: it is being copied. No target can open, so reopening it is safe.
 * - `left`: the copy was equal, and the target of this run may be open.
 *
 * A target goes through these:
 * - `reserved`: it may have accepted work just before it was closed, so it must not be cleared.
 * - `arriving`: it has nothing but copies.
 * - `arrived`: it is open.
 * - `abandoned`: its source was reopened instead. Any move may use it.
 */
export type Phase = 'open' | 'leaving' | 'left' | 'reserved' | 'arriving' | 'arrived' | 'abandoned'

/** What both marks of a run have in common. Stores are matched by these ids, because one store can have many URLs. */
export interface Run {
  /** The same for all runs that move one source. */
  readonly moveId: string
  readonly runId: string
  readonly from: string
  readonly to: string
  readonly skipsHistory: boolean
}

export interface Mark extends Run {
  readonly phase: Phase
}

export const isClosed = ({ phase }: Mark): boolean => phase !== 'open' && phase !== 'arrived'

export const encodeMark = (mark: Mark): MoveMark => ({
  isClosed: isClosed(mark),
  text: Buffer.from(JSON.stringify(mark)).toString('base64url'),
})

export const decodeMark = (text: string): Mark => JSON.parse(Buffer.from(text, 'base64url').toString()) as Mark

/** Names a store in marks and messages. The user and any parameter but the schema can hold a password. */
export function labelOf(url: string): string {
  const location = parseStoreUrl(url)
  if (location.kind === 'sqlite') return `sqlite:${resolve(location.path)}`
  // With an `@` after a `?`, either one may be part of a password.
  if (/\?.*@/s.test(url)) return `a ${location.kind} store`
  const address = url.replace(/\/\/.*@/s, '//').replace(/\?.*/s, '')
  const schema = location.kind === 'postgres' ? location.location.schema : DEFAULT_SCHEMA
  return schema === DEFAULT_SCHEMA ? address : `${address}?schema=${schema}`
}

export interface Closure {
  readonly reason: string
  readonly advice: string
}

export function describeClosure({ phase, from, to }: Mark): Closure {
  if (phase === 'left')
    return { reason: `has moved to ${to}`, advice: 'connect to that store, or see holdfast help move for --reopen' }
  if (phase === 'abandoned')
    return {
      reason: `was the target of a cancelled move from ${from}`,
      advice: 'move into it again, or open it as an empty store with holdfast move --reopen',
    }
  return {
    reason: phase === 'leaving' ? `is being moved to ${to}` : `is the target of an unfinished move from ${from}`,
    advice: 'if that move was interrupted, run its command again, or add --reopen to cancel it',
  }
}

/** Returns null if the client's store is open. */
export async function readClosure(client: object): Promise<Closure | null> {
  const mover = await clientInternals(client).engine.backend.backend.openMover?.()
  const mark = await mover?.mark()
  return mark?.isClosed ? describeClosure(decodeMark(mark.text)) : null
}
