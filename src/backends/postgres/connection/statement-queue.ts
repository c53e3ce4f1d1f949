/**
 * Collects the statements for a borrowed connection until a reply is needed, and then sends them in one round trip.
 * BEGIN travels with the first statements of a transaction, and COMMIT with the last ones.
 */
import type { PoolClient } from 'pg'
import type { Clock } from '../../../core/clock.ts'
import type { Stage } from './errors.ts'
import { type Exchange, type Prepared, preparedName } from './exchange.ts'
import { canPipeline, type DriverQuery, type DriverResult, pipelinesOf } from './pipeline.ts'
import type { PlanAge } from './plan-age.ts'

/** A query result. `count` is the number of rows changed or returned. */
export interface QueryReply {
  /** Objects, or arrays in column order if the row mode is `array`. */
  readonly rows: readonly unknown[]
  readonly count: number
}

export type RowMode = 'object' | 'array'

/** A statement with its parameters. */
export interface Call {
  readonly statement: Prepared
  readonly values: readonly unknown[]
  readonly mode: RowMode
  /** Set when the server has answered. */
  reply?: QueryReply
}

export interface StatementQueueParts {
  readonly exchange: Exchange
  readonly planAge: PlanAge
  readonly clock: Clock
  readonly isPooled: boolean
}

const COMMIT: DriverQuery = { text: 'COMMIT' }

export class StatementQueue {
  private readonly calls: Call[] = []
  private hasSent = false

  /** `begin` has the statements that open the transaction. It is empty in autocommit mode. */
  constructor(
    private readonly client: PoolClient,
    private readonly parts: StatementQueueParts,
    private readonly begin: readonly string[],
  ) {}

  /** Whether the server may have opened the transaction. */
  get hasBegun(): boolean {
    return this.hasSent
  }

  add(call: Call): void {
    this.calls.push(call)
  }

  /** Rejects with StatementFailure. */
  async flush(): Promise<void> {
    if (this.calls.length > 0) await this.send(this.begin.length === 0 ? 'statement' : 'transaction')
  }

  /** Returns false if the server rolled the transaction back instead. Rejects with StatementFailure. */
  async commit(): Promise<boolean> {
    if (!this.hasSent && this.calls.length === 0) return true
    return (await this.send('commit')).at(-1)?.command === 'COMMIT'
  }

  private async send(stage: Stage): Promise<readonly DriverResult[]> {
    const begin = this.hasSent ? [] : this.begin
    this.hasSent = true
    const calls = this.calls.splice(0)
    const queries = calls.map((call) => this.toQuery(call))
    if (stage === 'commit') queries.push(COMMIT)
    // No statement has locked a row while the first one is uploaded, and only COMMIT follows it.
    const isSingleStatement = begin.length > 0 && calls.length === 1 && stage === 'commit'
    const mayShare = begin.length + queries.length > 1 && calls.every(({ statement }) => statement.isOnce !== true)
    const isPipelined = mayShare && canPipeline(this.client, queries, isSingleStatement)
    const results = await (isPipelined
      ? this.sendTogether(begin, queries, stage)
      : this.sendInParts(begin, queries, stage, mayShare))
    for (const [index, call] of calls.entries())
      call.reply = { rows: results[index]?.rows ?? [], count: results[index]?.rowCount ?? 0 }
    return results
  }

  private async sendTogether(
    begin: readonly string[],
    queries: readonly DriverQuery[],
    stage: Stage,
  ): Promise<readonly DriverResult[]> {
    const all = [...begin.map((text) => ({ text })), ...queries]
    const results = await this.timed(queries, () => this.parts.exchange.sendAll(this.client, all, stage))
    return results.slice(begin.length)
  }

  /** COMMIT travels alone, so that a failure before it has a known outcome. */
  private async sendInParts(
    begin: readonly string[],
    queries: readonly DriverQuery[],
    lastStage: Stage,
    mayShare: boolean,
  ): Promise<readonly DriverResult[]> {
    const { exchange } = this.parts
    if (begin.length > 0) await exchange.command(this.client, begin.join('; '), 'transaction')
    const results: DriverResult[] = []
    const statements = queries.filter((query) => query !== COMMIT)
    const stage = lastStage === 'commit' ? 'transaction' : lastStage
    const sendAlone = (query: DriverQuery, at: Stage): Promise<DriverResult> =>
      this.timed([query], () => exchange.sendStatement(this.client, query, at))
    for (const part of mayShare ? pipelinesOf(this.client, statements) : statements.map((query) => [query])) {
      if (part.length > 1) results.push(...(await this.sendTogether([], part, stage)))
      else results.push(await sendAlone(part[0] as DriverQuery, stage))
    }
    if (lastStage === 'commit') results.push(await sendAlone(COMMIT, 'commit'))
    return results
  }

  private async timed<T>(queries: readonly DriverQuery[], send: () => Promise<T>): Promise<T> {
    const { clock, planAge } = this.parts
    const sentAt = clock.monotonic()
    try {
      return await send()
    } finally {
      for (const { name } of queries) if (name !== undefined) planAge.took(this.client, clock.monotonic() - sentAt)
    }
  }

  private toQuery({ statement, values, mode }: Call): DriverQuery {
    return {
      text: statement.text,
      values: values as unknown[],
      ...(this.parts.isPooled || statement.isOnce || statement.isUnnamed ? {} : { name: preparedName(statement) }),
      ...(mode === 'array' ? { rowMode: 'array' as const } : {}),
    }
  }
}
