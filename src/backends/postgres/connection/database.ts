/**
 * Sends statements and transactions to the server. A single statement runs on a borrowed connection in autocommit mode.
 * Every error reports whether the statement may have been applied. Only conflicts, such as deadlocks and lock timeouts,
 * are retried here. After a failover or restart, the change listeners run, and claims wait until they finish.
 */

import type { PoolClient } from 'pg'
import { delay } from '../../../core/clock.ts'
import type { Deadlines } from '../../../core/time/deadlines.ts'
import { warnOnce } from '../../../core/warnings.ts'
import { isLockError } from '../../backend.ts'
import { type ChangeListener, Changes } from '../../shared/server-changes.ts'
import { type ClientSource, release } from './client-source.ts'
import { resetConnection } from './driver-socket.ts'
import { type ClassifiedError, classifyError, closed, isStandby, rolledBack, sqlStateOf } from './errors.ts'
import { Exchange, type Prepared, StatementFailure } from './exchange.ts'
import { hasExpectedPlanMode } from './own-pool.ts'
import { sendInOrder } from './pipeline.ts'
import { PlanAge } from './plan-age.ts'
import { setSendTimeout } from './send-timeout.ts'
import type { ServerFacts } from './server-facts.ts'
import { ServerWatch } from './server-watch.ts'
import type { SettingsCheck } from './settings-check.ts'
import { type Call, type QueryReply, type RowMode, StatementQueue } from './statement-queue.ts'
import { backOffMs, beginStatements, type Wiring } from './wiring.ts'

export type { Prepared } from './exchange.ts'
export type { Call, QueryReply, RowMode } from './statement-queue.ts'

export interface DatabaseFacts extends ServerFacts {
  /** The server's name in messages. */
  readonly server: string
  /** Whether connections go through a transaction pooler, which rules out session settings and prepared statements. */
  readonly isPooled: boolean
  /** Whether each claim and transaction must set the send timeout, because the sessions lack it. */
  readonly needsSendTimeout: boolean
  /** Whether a transactional step must set keep-alives: the operator has set none, and no pooler has been detected. */
  readonly needsStepKeepAlive: boolean
  /** Whether a transactional step must make the server check for a closed connection during its statements. */
  readonly needsConnectionCheck: boolean
  /** The position of the current server among the hosts of the URL. */
  readonly endpointIndex: number
  /** The number of retries after a conflict. */
  readonly repeats: number
  /** The number of failovers and restarts detected. */
  readonly changes: number
}

export interface TransactionOptions {
  /** Whether to retry the transaction after a conflict. Default true. */
  readonly isRepeated?: boolean
  /** Whether the transaction claims jobs. See `Prepared.isClaiming`. Default false. */
  readonly isClaiming?: boolean
  /** Replaces the usual lock timeout. The transaction is not retried when it expires. */
  readonly lockMs?: number | undefined
}

/** The statements of a transaction that are sent with its next query, or else with its COMMIT. */
export interface DeferredCalls {
  add(call: Call): void
  /** Sends the statements now. Rejects with a HoldfastError. */
  flush(): Promise<void>
}

/** Sends a statement that runs after the request in flight has committed or failed. Resolves to false if it fails. */
export type SendBehind = (statement: Prepared, values: readonly unknown[]) => Promise<boolean>

/**
 * Called for each statement or transaction of an operation, and for each retry of a statement. It may call `sendBehind`
 * once, before it returns. That argument is null if nothing can follow this request.
 */
export type OnRequest = (sendBehind: SendBehind | null) => void

type TransactionBody<T> = (query: Database['query'], deferred: DeferredCalls) => Promise<T>

export interface Database {
  /** Rejects with a HoldfastError. */
  query(statement: Prepared, values: readonly unknown[], mode?: RowMode, onRequest?: OnRequest): Promise<QueryReply>
  /** Sends statements that write nothing in one round trip, and sets their replies. Rejects with a HoldfastError. */
  readAll(calls: readonly Call[]): Promise<void>
  /**
   * Runs `run` in a transaction, and calls it again after a conflict unless `isRepeated` is false. Its arguments
   * must not be used after the transaction ends.
   */
  transaction<T>(run: TransactionBody<T>, options?: TransactionOptions): Promise<T>
  readonly facts: DatabaseFacts
  readonly wiring: Wiring
  onChange(listener: ChangeListener): () => void
  close(): Promise<void>
}

export interface DatabaseOptions {
  readonly source: ClientSource
  readonly wiring: Wiring
  readonly deadlines: Deadlines
  readonly settings: SettingsCheck
  /** Whether connections are known to go through a transaction pooler. */
  readonly isPooled: boolean
}

const READ_ONLY_TRANSACTION = '25006'
const RETRIES_MAX = 8
const RETRY_BACK_OFF = { baseMs: 10, maxMs: 500 }
/** How long `close` waits for statements in flight. */
const CLOSE_WAIT_MS = 1000
/** The client still drops a connection that transfers nothing for `answerMs`. */
const SLOW_LINK_SQL = ["SET LOCAL statement_timeout = '1min'", "SET LOCAL idle_in_transaction_session_timeout = '1min'"]

export class PostgresDatabase implements Database {
  private readonly source: ClientSource
  readonly wiring: Wiring
  private readonly deadlines: Deadlines
  private readonly exchange: Exchange
  private readonly changes: Changes
  private readonly serverWatch: ServerWatch
  private readonly planAge: PlanAge
  private readonly beginSql: readonly string[]
  private readonly borrowedClients = new Set<PoolClient>()
  private isPooled: boolean
  private isClosed = false
  private onReturn: () => void = () => {}
  private repeats = 0

  constructor({ source, wiring, deadlines, settings, isPooled }: DatabaseOptions) {
    this.source = source
    this.wiring = wiring
    this.deadlines = deadlines
    this.isPooled = isPooled
    this.changes = new Changes(wiring.timers)
    const { server, ownsConnections } = source
    const { clock, limits } = wiring
    this.planAge = new PlanAge(clock)
    this.beginSql = beginStatements(limits)
    this.exchange = new Exchange({ server, ownsConnections, deadlines, wiring })
    this.serverWatch = new ServerWatch({
      server,
      exchange: this.exchange,
      changes: this.changes,
      settings,
      clock,
      sendMs: limits.sendMs,
    })
  }

  /** The time limit for a new connection, which has grown if logins are slow. */
  get connectMs(): number {
    return this.source.connectMs ?? this.wiring.limits.connectMs
  }

  get facts(): DatabaseFacts {
    const { facts, changeCount, needsSendTimeout, needsConnectionCheck, hasConfiguredKeepAlive } = this.serverWatch
    return {
      ...facts,
      server: this.source.server,
      isPooled: this.isPooled,
      needsSendTimeout,
      needsConnectionCheck,
      needsStepKeepAlive: !hasConfiguredKeepAlive && !this.isPooled && !this.areSettingsIgnored,
      endpointIndex: this.source.endpointIndex,
      repeats: this.repeats,
      changes: changeCount,
    }
  }

  onChange(listener: ChangeListener): () => void {
    return this.changes.add(listener)
  }

  /** Checks that a usable server is reachable. Rejects with a HoldfastError. */
  async connect(): Promise<void> {
    this.releaseClient(await this.borrow(false), false)
  }

  /** Handles the loss of an idle connection, which matters only if the error indicates a server crash. */
  idleLost(error: Error): void {
    if (classifyError(error, this.source.server, 'connect').isCrash) this.serverWatch.suspectCrash()
  }

  async query(
    statement: Prepared,
    values: readonly unknown[],
    mode: RowMode = 'object',
    onRequest?: OnRequest,
  ): Promise<QueryReply> {
    const call: Call = { statement, values, mode }
    const send = (): Promise<void> => this.autocommit([call], statement, onRequest)
    await this.withRetries(send, RETRIES_MAX, statement.hasLockTimeout === true)
    return call.reply as QueryReply
  }

  readAll(calls: readonly Call[]): Promise<void> {
    return this.withRetries(() => this.autocommit(calls, {}), RETRIES_MAX, false)
  }

  transaction<T>(
    run: TransactionBody<T>,
    { isRepeated = true, isClaiming = false, lockMs }: TransactionOptions = {},
  ): Promise<T> {
    const beginSql = lockMs === undefined ? this.beginSql : beginStatements({ ...this.wiring.limits, lockMs })
    const work = (): Promise<T> => this.transact(run, isClaiming, beginSql)
    return this.withRetries(work, isRepeated ? RETRIES_MAX : 0, lockMs !== undefined)
  }

  async close(): Promise<void> {
    if (this.isClosed) return
    this.isClosed = true
    if (this.borrowedClients.size > 0) {
      const allReturned = new Promise<void>((resolve) => {
        this.onReturn = () => this.borrowedClients.size === 0 && resolve()
      })
      await Promise.race([allReturned, delay(CLOSE_WAIT_MS, this.wiring.timers, true)])
    }
    for (const client of [...this.borrowedClients]) this.releaseClient(client, true)
    await this.source.close()
    this.deadlines.clear()
  }

  private async autocommit(
    calls: readonly Call[],
    { isOnce = false, isClaiming = false }: Partial<Prepared>,
    onRequest?: OnRequest,
  ): Promise<void> {
    const send = (queue: DeferredCalls): Promise<void> => {
      for (const call of calls) queue.add(call)
      return queue.flush()
    }
    if (onRequest !== undefined && this.canSendBehind)
      return this.sendWithFollower(await this.borrow(isClaiming), send, onRequest)
    onRequest?.(null)
    // Only a transaction can raise the server's timeouts on every kind of connection.
    if (this.exchange.isLinkSlow && !isOnce)
      return this.transact(async (_, deferred) => calls.forEach(deferred.add), isClaiming, this.beginSql)
    const client = await this.borrow(isClaiming)
    return this.withRelease(client, () => send(this.queueFor(client, [])))
  }

  /**
   * A transaction pooler may give the server's connection to another client after the first of two replies. Only
   * Holdfast's own session settings prove that there is no such pooler.
   */
  private get canSendBehind(): boolean {
    return this.serverWatch.hasOwnSessions && !this.isPooled && !this.exchange.isLinkSlow
  }

  /** Resolves with the reply to `send`. The connection stays borrowed until the statement behind it has ended too. */
  private async sendWithFollower(
    client: PoolClient,
    send: (queue: DeferredCalls) => Promise<void>,
    onRequest: OnRequest,
  ): Promise<void> {
    let follower: Promise<boolean> | undefined
    let isBroken = false
    const sendBehind: SendBehind = (statement, values) => {
      follower = this.exchange.sendBehind(client, statement, values).then(
        () => true,
        (thrown: unknown) => {
          isBroken = !(thrown instanceof StatementFailure) || thrown.classified.isDiscarded
          return false
        },
      )
      return follower
    }
    const reply = sendInOrder(
      client,
      () => send(this.queueFor(client, [])),
      (isInFlight) => onRequest(isInFlight ? sendBehind : null),
    )
    if (follower === undefined) return this.withRelease(client, () => reply)
    try {
      await reply
    } catch (thrown) {
      if (thrown instanceof StatementFailure && thrown.classified.isDiscarded)
        this.handleFailure(client, thrown.classified)
      throw thrown
    } finally {
      void follower.then(() => this.releaseClient(client, isBroken))
    }
  }

  private queueFor(client: PoolClient, beginSql: readonly string[]): StatementQueue {
    const { exchange, planAge, isPooled } = this
    return new StatementQueue(client, { exchange, planAge, isPooled, clock: this.wiring.clock }, beginSql)
  }

  private withLinkSettings(beginSql: readonly string[]): readonly string[] {
    const statements = [...beginSql, ...(this.exchange.isLinkSlow ? SLOW_LINK_SQL : [])]
    // A SELECT keeps its snapshot until the next statement has arrived, so it must not precede a large upload.
    if (this.serverWatch.needsSendTimeout)
      statements.splice(1, 0, `SELECT ${setSendTimeout(this.wiring.limits.sendMs, 'transaction')}`)
    return statements
  }

  private async transact<T>(run: TransactionBody<T>, isClaiming: boolean, beginSql: readonly string[]): Promise<T> {
    const client = await this.borrow(isClaiming)
    const queue = this.queueFor(client, this.withLinkSettings(beginSql))
    let failure: StatementFailure | undefined
    let isEnded = false
    const flush = async (): Promise<void> => {
      // @guard postgres-finished-transaction-rejects-queries
      if (isEnded) throw rolledBack(this.source.server)
      // If BEGIN itself has failed, a further statement would commit on its own.
      if (failure !== undefined) throw failure.classified.error
      try {
        await queue.flush()
      } catch (thrown) {
        if (!(thrown instanceof StatementFailure)) throw thrown
        failure ??= thrown
        throw thrown.classified.error
      }
    }
    const query: Database['query'] = async (statement, values, mode = 'object') => {
      const call: Call = { statement, values, mode }
      queue.add(call)
      await flush()
      return call.reply as QueryReply
    }
    return this.withRelease(client, async () => {
      try {
        const result = await run(query, { add: (call) => queue.add(call), flush })
        isEnded = true
        if (failure !== undefined) throw failure
        const isCommitted = await queue.commit()
        // @guard postgres-detects-rolled-back-commit
        if (!isCommitted) throw rolledBack(this.source.server)
        return result
      } catch (thrown) {
        isEnded = true
        // `run` may have caught or wrapped the failure. A conflict must still be retried, and a lost connection must
        // still be discarded.
        const cause = failure ?? thrown
        if (queue.hasBegun) await this.rollBack(client, cause)
        throw failure !== undefined && (failure.classified.isConflict || thrown === failure) ? failure : thrown
      }
    })
  }

  private async rollBack(client: PoolClient, cause: unknown): Promise<void> {
    if (cause instanceof StatementFailure && cause.classified.isDiscarded)
      return this.handleFailure(client, cause.classified)
    try {
      await this.exchange.command(client, 'ROLLBACK', 'transaction')
    } catch {
      this.releaseClient(client, true)
    }
  }

  /** Runs `work`, then releases the connection if it is still borrowed. */
  private async withRelease<T>(client: PoolClient, work: () => Promise<T>): Promise<T> {
    try {
      const result = await work()
      this.releaseClient(client, false)
      return result
    } catch (thrown) {
      if (thrown instanceof StatementFailure) this.handleFailure(client, thrown.classified)
      else this.releaseClient(client, false)
      throw thrown
    }
  }

  private handleFailure(client: PoolClient, { isDiscarded, isCrash, error }: ClassifiedError): void {
    if (isCrash) this.serverWatch.suspectCrash()
    if (sqlStateOf(error) === READ_ONLY_TRANSACTION) this.source.failOver(client)
    this.releaseClient(client, isDiscarded)
  }

  private releaseClient(client: PoolClient, isDiscarded: boolean): void {
    if (!this.borrowedClients.delete(client)) return
    // The reset waits until here, because a statement can time out while the upload ahead of it still makes progress.
    const sentAt = this.exchange.timedOutRequestAt(client)
    if (sentAt !== undefined) {
      resetConnection(client)
      this.source.afterTimeout(sentAt)
    }
    release(client, isDiscarded || sentAt !== undefined)
    this.onReturn()
  }

  /** Retries `work` after a conflict, up to the retry count and time limit. Rejects with a HoldfastError. */
  private async withRetries<T>(work: () => Promise<T>, maxRetries: number, failsOnLock: boolean): Promise<T> {
    const { clock, random, timers, limits } = this.wiring
    const startedAt = clock.monotonic()
    for (let failures = 0; ; failures += 1) {
      try {
        return await work()
      } catch (thrown) {
        if (!(thrown instanceof StatementFailure)) throw thrown
        const { error, isConflict, isUnnamedOnly } = thrown.classified
        if (isUnnamedOnly) this.enterPoolerMode(error.message)
        const waitMs = backOffMs(failures, random, RETRY_BACK_OFF)
        const isExhausted = clock.monotonic() - startedAt + waitMs >= limits.repeatMs || failures >= maxRetries
        if (!isConflict || isExhausted || this.isClosed || (failsOnLock && isLockError(error))) throw error
        this.repeats += 1
        await delay(waitMs, timers)
      }
    }
  }

  /** Switches to transaction pooler mode: no more named prepared statements or session settings. */
  private enterPoolerMode(reason: string): void {
    if (this.isPooled) return
    this.isPooled = true
    const { server } = this.source
    const message = `PostgreSQL at ${server} is behind a transaction pooler: prepared statements are now disabled; set 'pooler=transaction' to avoid this warning (${reason})`
    warnOnce(this, this.wiring, { code: 'POOLER', server }, message)
  }

  private get areSettingsIgnored(): boolean {
    return this.source.hasSettings && !hasExpectedPlanMode(this.serverWatch.facts.planCacheMode)
  }

  /**
   * Warns once that a pooler accepted the startup settings but ignored them. Holdfast cannot detect the pooler's mode,
   * and does not fall back to SET because a transaction pooler would leak the settings to other clients.
   */
  private warnOfIgnoredSettings(): void {
    const { server } = this.source
    const message = `PostgreSQL at ${server} is behind a pooler that ignores startup settings, so statements have no timeout and may get slow plans; set 'pooler=session' or 'pooler=transaction' to match its mode`
    warnOnce(this, this.wiring, { code: 'POOLER', server }, message)
  }

  /** Borrows a connection to a verified primary. Rejects with a HoldfastError. */
  private async borrow(isClaiming: boolean): Promise<PoolClient> {
    for (;;) {
      if (this.isClosed) throw closed(this.source.server)
      const client = await this.take()
      if (!this.isPooled && this.serverWatch.isOutdated(client)) {
        this.releaseClient(client, true)
        continue
      }
      if (!this.serverWatch.isKnown(client, this.isPooled)) await this.verifyServer(client)
      if (!this.isPooled && this.planAge.isOld(client)) await this.replan(client)
      if (!isClaiming || this.changes.isSettled) return client
      // Release the connection while waiting, because the change listeners need connections too.
      this.releaseClient(client, false)
      await this.changes.settled()
    }
  }

  private async take(): Promise<PoolClient> {
    try {
      const client = await this.source.connect()
      this.borrowedClients.add(client)
      return client
    } catch (thrown) {
      const classified = classifyError(thrown, this.source.server, 'connect')
      if (classified.isCrash) this.serverWatch.suspectCrash()
      throw classified.error
    }
  }

  /** Discards the connection's cached plans. Its prepared statements remain. */
  private async replan(client: PoolClient): Promise<void> {
    await this.runSetup(client, () => this.exchange.command(client, 'DISCARD PLANS', 'transaction'))
    this.planAge.renewed(client)
  }

  /**
   * Runs setup work before the caller's statement is sent, and discards the connection if the work fails. Rejects with
   * a HoldfastError.
   */
  private async runSetup<T>(client: PoolClient, work: () => Promise<T>): Promise<T> {
    try {
      return await work()
    } catch (thrown) {
      if (thrown instanceof StatementFailure) this.handleFailure(client, thrown.classified)
      this.releaseClient(client, true)
      throw thrown instanceof StatementFailure ? thrown.classified.error : thrown
    }
  }

  private async verifyServer(client: PoolClient): Promise<void> {
    const role = await this.runSetup(client, () => this.serverWatch.identify(client, this.source.hasSettings))
    if (this.source.isRefusingSettings) this.enterPoolerMode('it rejects startup settings')
    if (role === 'primary') {
      // The facts are those of the last primary, so they say nothing about a connection to a standby.
      if (this.areSettingsIgnored) this.warnOfIgnoredSettings()
      this.planAge.renewed(client)
      return
    }
    this.source.failOver(client)
    this.releaseClient(client, true)
    throw isStandby(this.source.server)
  }
}
