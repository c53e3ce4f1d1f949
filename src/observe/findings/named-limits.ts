/** Reports the named limits that delay work for long. Findings never contain a key, because it may identify a user. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { type Clock, type Timers, withDeadline } from '../../core/clock.ts'
import { type LimitUsage, readLimitUsage } from '../explain/limit-status.ts'
import { formatDuration, pluralize } from '../explain/wording.ts'
import { bySeverity, type Finding, finding } from './finding.ts'
import { LONG_BACKLOG_MS } from './rules.ts'

/** A provider's 429 usually asks for a shorter pause, which needs no attention. */
const LONG_PAUSE_MS = 300_000
const FINDINGS_MAX = 10
/** Every process of a fleet answers health probes, so a read of many keys is reused. */
const REUSE = { aboveKeys: 20, forMs: 60_000 } as const

interface Context {
  readonly backend: BackendActor
  readonly clock: Clock
  readonly timers: Timers
}

const pauseMsOf = ({ pausedUntil }: LimitUsage, nowMs: number): number => (pausedUntil ?? nowMs) - nowMs

export const isPausedLong = (usage: LimitUsage, nowMs: number): boolean => pauseMsOf(usage, nowMs) > LONG_PAUSE_MS

/** Rounds up to whole windows, because a quota that was used in one burst frees nothing until its window ends. */
const backlogMsOf = ({ windows, waiting }: LimitUsage): number =>
  waiting &&
  Math.max(0, ...windows.map(({ limit, perMs, used }) => Math.ceil((waiting + used - limit) / limit) * perMs))

const waitingIn = (keys: readonly LimitUsage[]): number => keys.reduce((sum, { waiting }) => sum + waiting, 0)

function limitFinding(kind: Finding['kind'], level: Finding['level'], keys: readonly LimitUsage[], problem: string) {
  const limit = keys[0]?.name ?? ''
  const scope = keys.some(({ key }) => key !== null) ? ` (${pluralize(keys.length, 'key')})` : ''
  const text = `${problem}${scope}; ${pluralize(waitingIn(keys), 'unit')} waiting`
  return { ...finding(kind, level, text), subject: `Limit ${limit}`, limit }
}

function pauseFindings(keys: readonly LimitUsage[], nowMs: number): readonly Finding[] {
  const paused = keys.filter((usage) => isPausedLong(usage, nowMs))
  if (paused.length === 0) return []
  const longestMs = Math.max(...paused.map((usage) => pauseMsOf(usage, nowMs)))
  // The pause of one key, such as a tenant's, stops no other work.
  const isBad = paused.some(
    (usage) => usage.key === null && usage.waiting > 0 && pauseMsOf(usage, nowMs) >= LONG_BACKLOG_MS,
  )
  const problem = `paused for ${paused.length > 1 ? 'up to' : 'another'} ${formatDuration(longestMs)}`
  return [limitFinding('limit_paused', isBad ? 'bad' : 'warn', paused, problem)]
}

function backlogFindings(keys: readonly LimitUsage[], nowMs: number): readonly Finding[] {
  const slow = keys.filter((usage) => !isPausedLong(usage, nowMs) && backlogMsOf(usage) >= LONG_BACKLOG_MS)
  if (slow.length === 0) return []
  const problem = `the backlog will take up to ${formatDuration(Math.max(...slow.map(backlogMsOf)))}`
  return [limitFinding('limit_backlog', 'warn', slow, problem)]
}

/** All keys of a limit share one finding of each kind. */
export function limitFindings(usages: readonly LimitUsage[], nowMs: number): readonly Finding[] {
  return [...new Set(usages.map(({ name }) => name))]
    .map((name) => usages.filter((usage) => usage.name === name))
    .flatMap((keys) => [...pauseFindings(keys, nowMs), ...backlogFindings(keys, nowMs)])
    .sort(bySeverity)
    .slice(0, FINDINGS_MAX)
}

const reads = new WeakMap<BackendActor, { readonly usages: Promise<readonly LimitUsage[]>; expiresAt: number }>()

/** Callers also share a read that is in flight, so that probes do not pile up behind a lock. */
function sharedRead({ backend, clock }: Context): Promise<readonly LimitUsage[]> {
  const previous = reads.get(backend)
  if (previous !== undefined && clock.monotonic() < previous.expiresAt) return previous.usages
  const read = { usages: readLimitUsage(backend, null), expiresAt: Number.POSITIVE_INFINITY }
  const expireIn = (ms: number): void => {
    read.expiresAt = clock.monotonic() + ms
  }
  read.usages.then(
    ({ length }) => expireIn(length > REUSE.aboveKeys ? REUSE.forMs : 0),
    () => expireIn(0),
  )
  reads.set(backend, read)
  return read.usages
}

/** Adds the findings about limits to those about the store. Only a health probe passes `probeMs`, its time limit. */
export async function withLimitFindings(
  aboutStore: Promise<readonly Finding[]>,
  context: Context,
  probeMs?: number,
): Promise<Finding[]> {
  const { backend, clock, timers } = context
  const reading =
    probeMs === undefined
      ? readLimitUsage(backend, null)
      : withDeadline(sharedRead(context), probeMs, timers, () => new Error('the store did not answer in time'))
  const [findings, [read]] = await Promise.all([aboutStore, Promise.allSettled([reading])])
  if (read.status === 'fulfilled') return [...findings, ...limitFindings(read.value, clock.now())].sort(bySeverity)
  if (findings.some(({ kind }) => kind === 'store_unchecked' || kind === 'writes_refused')) return [...findings]
  return [...findings, finding('store_unchecked', 'warn', `could not check the named limits: ${read.reason.message}`)]
}
