/** Sends one statement on a borrowed connection, applies a timeout and classifies any error. */
import { createHash } from 'node:crypto'
import type { PoolClient, QueryArrayConfig, QueryConfig, QueryResult } from 'pg'
import type { Timers } from '../../../core/clock.ts'
import type { Deadlines } from '../../../core/time/deadlines.ts'
import { COLUMN_TYPES } from './decode.ts'
import { type ClassifiedError, classifyError, type Stage, timedOut } from './errors.ts'

/** A statement to send. It is prepared on the server unless `isOnce` is set. */
export interface Prepared {
  readonly name: string
  readonly text: string
  /**
   * Whether the statement claims jobs. After a failover or restart, it waits for the change listeners, so that existing
   * leases are renewed before more jobs are claimed.
   */
  readonly isClaiming?: boolean
  /** Whether the statement writes. If a later statement of the operation fails, the operation is partly applied. */
  readonly isWriting?: boolean
  /**
   * Whether the statement is sent without being prepared. If it has no parameters, the text may contain several
   * statements, and no rows are returned for them.
   */
  readonly isOnce?: boolean
}

/** Carries a classified error up to the code that decides whether to retry or discard the connection. */
export class StatementFailure extends Error {
  constructor(readonly classified: ClassifiedError) {
    super(classified.error.message)
  }
}

export interface ExchangeOptions {
  readonly server: string
  readonly answerMs: number
  readonly deadlines: Deadlines
  readonly timers: Timers
}

const namesByText = new Map<string, string>()
/**
 * Bounds the cache of names in case an application generates many different texts. A store has far fewer statements.
 */
const NAMES_MAX = 1000

/** Derives the name from the text, so that different releases never use one name for different statements. */
export function preparedName({ text }: Prepared): string {
  let name = namesByText.get(text)
  if (name === undefined) {
    name = `holdfast_${createHash('sha1').update(text).digest('hex').slice(0, 20)}`
    if (namesByText.size < NAMES_MAX) namesByText.set(text, name)
  }
  return name
}

export class Exchange {
  constructor(private readonly options: ExchangeOptions) {}

  /** Rejects with StatementFailure. */
  send(client: PoolClient, query: QueryConfig | QueryArrayConfig, stage: Stage): Promise<QueryResult> {
    const { server, answerMs, deadlines, timers } = this.options
    return new Promise((resolve, reject) => {
      let isSettled = false
      const fail = (thrown: unknown): void => {
        isSettled = true
        reject(new StatementFailure(classifyError(thrown, server, stage)))
      }
      const expire = (): void => {
        if (!isSettled) fail(timedOut(server, answerMs, stage))
      }
      // After an event loop stall, the timer fires before a reply that arrived in time is read. Deferring lets I/O run
      // first.
      const deadline = deadlines.add(answerMs, () => timers.defer(expire))
      const onReply = (error: Error, result: QueryResult): void => {
        deadlines.delete(deadline)
        if (isSettled) return
        isSettled = true
        if (error) fail(error)
        else resolve(result)
      }
      // With a callback, `query` does not return a promise.
      void client.query({ ...query, types: COLUMN_TYPES }, onReply)
    })
  }

  /** Sends fixed SQL without parameters. */
  command(client: PoolClient, text: string, stage: Stage): Promise<QueryResult> {
    return this.send(client, { text }, stage)
  }
}
