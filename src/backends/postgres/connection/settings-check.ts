/**
 * Warns about server settings that can lose jobs or slow the store. A warning repeats only if its problem was fixed and
 * returns.
 */
import type { Warn } from '../../../core/telemetry.ts'
import { durabilityOf, type ServerFacts } from './server-facts.ts'

interface Problem {
  readonly code: 'NO_FSYNC' | 'ASYNCHRONOUS_COMMIT' | 'NO_FULL_PAGE_WRITES' | 'ISOLATION'
  readonly message: string
}

export class SettingsCheck {
  private reportedCodes: ReadonlySet<string> = new Set()

  constructor(
    private readonly server: string,
    private readonly warn: Warn,
  ) {}

  /** Warns about problems that the previous check did not find. */
  check(facts: ServerFacts): void {
    const problems = findProblems(facts)
    const alreadyReported = this.reportedCodes
    this.reportedCodes = new Set(problems.map(({ code }) => code))
    for (const { code, message } of problems) {
      if (!alreadyReported.has(code))
        this.warn({ code, server: this.server }, `PostgreSQL at ${this.server} ${message}`)
    }
  }

  /** Warns unless the previous primary, which had these settings, waited for a standby at each commit. */
  afterFailover(previous: ServerFacts): void {
    if (durabilityOf(previous) === 'replicated') return
    this.warn(
      { code: 'WRITES_MAY_BE_LOST', server: this.server },
      `PostgreSQL at ${this.server} has failed over or was restored, so it may have lost the latest jobs, results and events; to make a failover safe, set 'synchronous_standby_names'`,
    )
  }
}

function findProblems(facts: ServerFacts): readonly Problem[] {
  const problems: Problem[] = []
  if (!facts.isFsync) {
    const message = "does not flush writes to disk: a machine crash may corrupt the whole database; set 'fsync = on'"
    problems.push({ code: 'NO_FSYNC', message })
  }
  if (facts.synchronousCommit === 'off') {
    const message =
      "acknowledges commits before flushing them: a server crash can lose the last second of jobs; set 'synchronous_commit = on' for this role or database"
    problems.push({ code: 'ASYNCHRONOUS_COMMIT', message })
  }
  if (facts.isFsync && !facts.isFullPageWrites) {
    const message = "may be left with torn pages after a power failure; set 'full_page_writes = on'"
    problems.push({ code: 'NO_FULL_PAGE_WRITES', message })
  }
  if (facts.defaultIsolation !== 'read committed') {
    const message = `has the default isolation '${facts.defaultIsolation}', so each write needs two extra round trips to use 'read committed'; set 'default_transaction_isolation = read committed' for this role`
    problems.push({ code: 'ISOLATION', message })
  }
  return problems
}
