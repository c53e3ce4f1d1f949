/**
 * Detects failovers and crashes. Each new connection is asked for the server's identity before it is used. Behind a
 * pooler, existing connections are rechecked periodically. If the identity changes or the server crashed, the change
 * listeners are notified immediately.
 */
import type { PoolClient, QueryResult } from 'pg'
import type { Clock } from '../../../core/clock.ts'
import type { Changes } from '../../shared/server-changes.ts'
import { sqlStateOf } from './errors.ts'
import { type Exchange, StatementFailure } from './exchange.ts'
import { namesSupportCheck } from './send-timeout.ts'
import {
  checkServer,
  readReport,
  reportQueries,
  SESSION_CHECK,
  type ServerFacts,
  type ServerReport,
  sessionSetup,
} from './server-facts.ts'
import type { SettingsCheck } from './settings-check.ts'

/** The recheck interval behind a pooler, which can silently route an existing connection to another server. */
const POOLED_REPORT_MS = 1000
/** SQLSTATEs with which managed services reject the full report. */
const NO_FULL_REPORT: ReadonlySet<unknown> = new Set(['0A000', '42501', '42883', '42P01', '55000'])

const DEFAULT_FACTS: ServerFacts = {
  role: '',
  version: '',
  encoding: '',
  synchronousCommit: 'on',
  isFsync: true,
  isFullPageWrites: true,
  hasSynchronousStandbys: false,
  isNeon: false,
  defaultIsolation: 'read committed',
  planCacheMode: '',
}

export interface ServerWatchOptions {
  readonly server: string
  readonly exchange: Exchange
  readonly changes: Changes
  readonly settings: SettingsCheck
  readonly clock: Clock
  readonly sendMs: number
}

export class ServerWatch {
  private readonly reports = new WeakMap<PoolClient, ServerReport>()
  private report: ServerReport | undefined
  private reportedAt = 0
  private readonly rejectedQueries = new Set<string>()
  private isCrashSuspected = false
  private hasConfiguredSendTimeout = false
  private isKeepAliveConfigured = false
  private mayCheckSupport = true
  private changesSeen = 0

  constructor(private readonly options: ServerWatchOptions) {}

  get facts(): ServerFacts {
    return this.report?.facts ?? DEFAULT_FACTS
  }

  get hasOwnSessions(): boolean {
    return this.report?.isOwnSession === true
  }

  get needsSendTimeout(): boolean {
    return this.report?.supportsSendTimeout === true && !this.hasOwnSessions && !this.hasConfiguredSendTimeout
  }

  get needsConnectionCheck(): boolean {
    return this.report?.needsConnectionCheck === true
  }

  get hasConfiguredKeepAlive(): boolean {
    return this.isKeepAliveConfigured
  }

  /** The number of failovers and restarts detected. */
  get changeCount(): number {
    return this.changesSeen
  }

  /** Records that the server reported a crash. Its identity may be unchanged, but unflushed commits may be lost. */
  suspectCrash(): void {
    this.isCrashSuspected = true
  }

  /** Whether the connection can be used without checking the server's identity first. */
  isKnown(client: PoolClient, isPooled: boolean): boolean {
    if (this.report === undefined || this.isCrashSuspected || this.reports.get(client) !== this.report) return false
    return !isPooled || this.options.clock.monotonic() - this.reportedAt < POOLED_REPORT_MS
  }

  /** Whether the connection was opened before the last change, and may still lead to the previous server. */
  isOutdated(client: PoolClient): boolean {
    const report = this.reports.get(client)
    return report !== undefined && report !== this.report
  }

  /**
   * Identifies the connection's server. Rejects with StatementFailure, or with UNSUPPORTED for an unsupported server.
   * `hasSettings` says whether Holdfast may configure the session.
   */
  async identify(client: PoolClient, hasSettings: boolean): Promise<'primary' | 'standby'> {
    const report = readReport((await this.queryReport(client, hasSettings)).rows[0])
    checkServer(report, this.options.server)
    if (report.isStandby) return 'standby'
    this.hasConfiguredSendTimeout = report.hasConfiguredSendTimeout ?? this.hasConfiguredSendTimeout
    this.isKeepAliveConfigured = report.hasConfiguredKeepAlive ?? this.isKeepAliveConfigured
    this.reports.set(client, this.accept(report))
    return 'primary'
  }

  private async queryReport(client: PoolClient, hasSettings: boolean): Promise<QueryResult> {
    const { mayCheckSupport } = this
    // Reading `pg_settings` is too slow for the periodic checks behind a pooler.
    const check = this.reports.has(client) ? null : SESSION_CHECK
    const sessionSql = hasSettings ? sessionSetup(this.options.sendMs, mayCheckSupport) : check
    const queries = reportQueries(sessionSql, mayCheckSupport)
    const [query = '', fallback] = queries.filter((each) => !this.rejectedQueries.has(each))
    try {
      return await this.options.exchange.command(client, query, 'transaction')
    } catch (thrown) {
      const isRejected = thrown instanceof StatementFailure && NO_FULL_REPORT.has(sqlStateOf(thrown.classified.error))
      if (!isRejected) throw thrown
      const { cause } = thrown.classified.error
      if (mayCheckSupport && cause instanceof Error && namesSupportCheck(cause.message)) this.mayCheckSupport = false
      else if (fallback === undefined) throw thrown
      else this.rejectedQueries.add(query)
      return this.queryReport(client, hasSettings)
    }
  }

  /**
   * Announces a change of server. For an unchanged server it returns the previous report, because `isKnown` and
   * `isOutdated` compare reports by reference.
   */
  private accept(report: ServerReport): ServerReport {
    const previous = this.report
    const isSameServer = previous?.identity === report.identity && !this.isCrashSuspected
    this.reportedAt = this.options.clock.monotonic()
    this.isCrashSuspected = false
    this.options.settings.check(report.facts)
    if (previous !== undefined && isSameServer) return previous
    this.report = report
    if (previous !== undefined) {
      if (previous.history !== report.history) this.options.settings.afterFailover(previous.facts)
      this.changesSeen += 1
      this.options.changes.announce()
    }
    return report
  }
}
