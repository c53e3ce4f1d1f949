/**
 * A forecast tells the next page of a list when each queue can contribute again, so that the page visits only the
 * queues that it needs. It has a bound on the creation time of each queue's remaining jobs. A cursor has room for the
 * newest bounds only, and all other queues share one bound, the horizon.
 *
 * A forecast is only a shortcut. It is ignored if it is old, or was made for other queues or another filter.
 */

import { createHash } from 'node:crypto'
import type { Request } from '../../protocol/index.ts'
import { type RedisSession, serverTimeMs } from '../session.ts'
import type { CursorPosition } from './list-cursor.ts'

/** A job can enter a listed state in a queue that the pages skip, so all queues are visited again after this time. */
const FORECAST_MS = 60_000
/** A new job can appear this much older than it is, because each node of a Cluster has its own clock. */
const CLOCK_SKEW_MS = 5_000
/** See `mirror_time` in newest_first.lua. */
const TIME_MIRROR = 1e13
const RADIX = 36
const FORMAT = /^[0-9a-z]{1,16}(,[0-9a-z]{1,16}){3,}$/

export class Forecast {
  /** By the index of the queue. Null if the cursor has no usable forecast. */
  readonly bounds: readonly number[] | null = null
  /** The number of queues that the previous page needed. */
  readonly neededQueues: number = Number.POSITIVE_INFINITY
  private readonly digest: string
  private readonly indexLength: number
  private readonly isOldestFirst: boolean
  /** The server's time when a page last visited all queues. */
  private readonly visitedAt: number

  /** Call this before any queue is read, so that no job is created between that read and `visitedAt`. */
  static async open(
    session: RedisSession,
    query: Request<'job.list'>,
    queues: readonly string[],
    position: CursorPosition | null,
  ): Promise<Forecast> {
    return new Forecast(query, queues, position, await serverTimeMs(session))
  }

  private constructor(
    query: Request<'job.list'>,
    queues: readonly string[],
    position: CursorPosition | null,
    nowMs: number,
  ) {
    this.isOldestFirst = query.isOldestFirst === true
    const subject = JSON.stringify([queues, query.states, query.type, query.exceptTypes, this.isOldestFirst])
    this.digest = createHash('sha256').update(subject).digest('hex').slice(0, 12)
    this.indexLength = queues.length.toString(RADIX).length
    this.visitedAt = nowMs
    if (position === null || 'queues' in position || !FORMAT.test(position.forecast)) return
    const [digest, ...fields] = position.forecast.split(',')
    const [visitedAt = 0, neededQueues = 0, horizon = 0] = fields.slice(0, 3).map(toNumber)
    if (digest !== this.digest || nowMs < visitedAt || nowMs >= visitedAt + FORECAST_MS) return
    const bounds = queues.map(() => Math.min(horizon, position.createdBy))
    let bound = position.createdBy
    for (const entry of fields.slice(3)) {
      bound -= toNumber(entry.slice(this.indexLength))
      bounds[toNumber(entry.slice(0, this.indexLength))] = bound
    }
    this.bounds = bounds
    this.neededQueues = neededQueues
    this.visitedAt = visitedAt
  }

  /**
   * Returns the forecast for the page that starts at the time `createdBy`, in at most `room` characters. `bounds` has 0
   * for a queue without further jobs.
   */
  write(bounds: readonly number[], createdBy: number, neededQueues: number, room: number): string {
    // In an oldest-first list, any queue can get further jobs.
    const newJobsBound = this.isOldestFirst ? TIME_MIRROR - this.visitedAt + CLOCK_SKEW_MS : 0
    const headerOf = (horizon: number): string =>
      [this.digest, ...[this.visitedAt, neededQueues, horizon].map(toText)].join()
    let horizon = Math.min(newJobsBound, createdBy)
    let entries = ''
    let previous = createdBy
    const entriesLength = room - headerOf(createdBy).length
    for (const [index, bound] of [...bounds.entries()].sort(([, a], [, b]) => b - a)) {
      if (bound <= horizon) break
      const entry = `,${toText(index).padStart(this.indexLength, '0')}${toText(previous - bound)}`
      if (entries.length + entry.length > entriesLength) horizon = bound
      else entries += entry
      previous = bound
    }
    return headerOf(horizon) + entries
  }
}

const toText = (number: number): string => number.toString(RADIX)
const toNumber = (text: string): number => Number.parseInt(text, RADIX) || 0
