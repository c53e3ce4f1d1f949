/**
 * The `doctor` checks of the store's connection and configuration. The write check uses a test job and removes it
 * again.
 */

import { type FullHealth, readAllWorkers, readFullHealth } from '../../client/full-health.ts'
import { type Holdfast, isHoldfastError } from '../../index.ts'
import { type CommandContext, OpenError, openStore, requireExistingFile } from '../command.ts'
import { describeError } from '../failure.ts'
import { loadOption } from '../input/user-module.ts'
import { maskStoreUrl, showBytes, showSpan } from '../output/text.ts'
import { checkBlobs } from './blobs.ts'
import { type Check, note, ok, runCheck, unchecked, wrong } from './check.ts'
import { checkFindings } from './findings.ts'
import { checkLargeValues } from './large-values.ts'
import { checkMemory } from './memory.ts'
import { checkRetention } from './retention.ts'
import { checkWork, PROBE_QUEUE } from './work.ts'

export async function checkStore(context: CommandContext, url: string): Promise<readonly Check[]> {
  let store: Holdfast
  try {
    store = await openStore(context, requireExistingFile(url), { keepCancelled: 0 })
  } catch (error) {
    const cause = error instanceof OpenError ? error.cause : error
    if (isHoldfastError(cause) && (cause.code === 'INVALID_URL' || cause.code === 'INVALID_NAME')) throw error
    return [wrong('store opens', describeError(error).line, openAdvice(url, cause))]
  }
  try {
    const health = await readFullHealth(store)
    const now = Date.now() + (health.store.clockAheadMs ?? 0)
    const blobs = await loadOption(context, 'blobs')
    const reads = { workers: readAllWorkers(store), queues: store.queues() }
    const workloadChecks = await Promise.all([
      runCheck('writable', () => checkWritable(store)),
      blobs === undefined ? [] : checkBlobs(blobs),
      ...checkWork(store, reads, now),
      checkFindings(store, reads, health.warnings, context.flags.strict === true),
      checkMemory(store, health, reads),
      checkLargeValues(store, health).catch(unchecked('for large values')),
      checkRetention(store).catch(unchecked('the retention')),
    ])
    return [
      checkHealth(health),
      ...checkClockSkew(health),
      checkDurability(store, url),
      ...checkRights(health, url, blobs !== undefined),
      ...checkDetails(health.store.details),
      ...workloadChecks.flat(),
    ]
  } finally {
    await store.close()
  }
}

function openAdvice(url: string, cause: unknown): string {
  const code = isHoldfastError(cause) ? cause.code : ''
  if (code === 'DEPENDENCY_MISSING') return 'follow the instructions in the error message'
  if (!/^(?:rediss?|postgres(?:ql)?)\b/.test(url))
    return 'check the path, its permissions and the file, or restore a backup'
  if (code === 'STORE_FULL') return 'give the server more memory or disk space, or let running workers drain it'
  if (code === 'UNSUPPORTED' || code === 'STORE_SCHEMA_TOO_NEW') return 'follow the instructions in the error message'
  if (code === 'STORE_DENIED')
    return 'check the user and password, or grant the permission named in the error (docs/operations/runbooks.md)'
  return 'start the server, or check the host, port and TLS settings in the URL'
}

function checkHealth({ store }: FullHealth): Check {
  if (store.ok) return ok('store opens', `${store.name}, responds in ${showSpan(store.latencyMs ?? 0)}`)
  return wrong('store opens', store.error ?? 'no response', 'fix the store error shown above')
}

function checkClockSkew({ store: { clockAheadMs, latencyMs }, warnings }: FullHealth): readonly Check[] {
  if (clockAheadMs === null) return []
  const skewMs = Math.abs(clockAheadMs)
  const found =
    skewMs <= Math.max(50, latencyMs ?? 0)
      ? 'in sync with this machine'
      : `${showSpan(skewMs)} ${clockAheadMs > 0 ? 'ahead of' : 'behind'} this machine`
  const skew = warnings.find(({ kind }) => kind === 'clock_skew')
  if (skew === undefined) return [ok('clock of the store', found)]
  return [(skew.level === 'bad' ? wrong : note)('clock of the store', found, skew.advice)]
}

/** Advice for a server without persistence. */
export const NO_PERSISTENCE_ADVICE =
  "jobs are lost when the server restarts: on Redis, set appendonly yes, appendfsync always and maxmemory-policy noeviction, or declare your host's guarantee with durability=WORD in the URL"

/** An in-memory store is non-durable by choice, so it gets a note. A non-durable server is a misconfiguration. */
function checkDurability({ capabilities: { durability } }: Holdfast, url: string): Check {
  switch (durability) {
    case 'none':
      return /memory/.test(url) && !/^(?:redis|postgres)/.test(url)
        ? note('durability', durability, 'jobs are lost when this process exits; use sqlite:PATH to persist them')
        : wrong('durability', durability, NO_PERSISTENCE_ADVICE)
    case 'process':
      return wrong(
        'durability',
        durability,
        "a machine crash can corrupt the database: set fsync = on, or declare your host's guarantee with durability=WORD in the URL",
      )
    case 'everysec':
      return note(
        'durability',
        durability,
        'a server crash can lose the last one or two seconds of writes; to prevent that, set appendfsync always (Redis) or synchronous_commit = on (PostgreSQL)',
      )
    default:
      return ok('durability', durability)
  }
}

/** Lists the details that the store reports about itself, and flags values that are known to be unsafe. */
function checkDetails({
  missingRights: _,
  missingStreamRights: __,
  missingNotificationRights: ___,
  missingBlobRights: ____,
  ...details
}: FullHealth['store']['details']): readonly Check[] {
  return Object.entries(details).map(([name, value]) => {
    const text = /bytes$/i.test(name) && typeof value === 'number' ? showBytes(value) : maskStoreUrl(String(value))
    const lowerCase = text.toLowerCase()
    if (name === 'journalMode' && lowerCase !== 'wal' && lowerCase !== 'memory')
      return wrong(name, text, 'the journal mode must be WAL; open the file once from a process with write access')
    if (name === 'synchronous' && !['full', 'extra', '2', '3'].includes(lowerCase))
      return wrong(name, text, 'commits would not survive a power cut; synchronous must be FULL')
    if (/integrity|quickCheck/i.test(name) && lowerCase !== 'ok' && lowerCase !== 'true')
      return wrong(name, text, 'the file is damaged: stop all writers, then restore a backup')
    if (name === 'openedBy' && text === 'thread' && details.path !== ':memory:' && process.platform !== 'win32')
      return note(name, text, 'no child process can start here; see docs/operations/stores.md#without-a-child-process')
    if (name === 'replayIndex')
      return note(name, text, 'replayed dead letters are counted as open: run holdfast migrate as the owner')
    if (name === 'archiveKey' && lowerCase !== 'complete')
      return note(
        name,
        text,
        'a logical subscriber cannot apply changes to finished jobs: run holdfast migrate as the owner',
      )
    // This is only a note, because consumers such as Debezium accept new tables.
    if (name === 'partitionPublications')
      return note(
        name,
        text,
        'a PostgreSQL subscriber stops at the next daily archive partition: run ALTER PUBLICATION … SET (publish_via_partition_root = true)',
      )
    return ok(name, text)
  })
}

/** Enqueues a delayed job that no worker can claim, then cancels it. With `keepCancelled: 0`, that removes it. */
async function checkWritable(store: Holdfast): Promise<Check> {
  const closure = await (await import('../move/mark.ts')).readClosure(store)
  if (closure !== null) return wrong('writable', `the store ${closure.reason}`, closure.advice)
  const probe = await store.enqueue('holdfast.doctor', null, { queue: PROBE_QUEUE, delay: '1d' })
  await store.cancel(probe.id)
  return ok('writable', 'a test job was stored and removed')
}

/** Redis permissions that jobs run without. */
const OPTIONAL_RIGHTS = [
  { detail: 'missingStreamRights', name: 'rights for streams', purpose: 'only needed for streams' },
  {
    detail: 'missingNotificationRights',
    name: 'rights for notifications',
    purpose: 'results and live output are polled without these',
  },
  { detail: 'missingBlobRights', name: 'rights for blobs', purpose: 'unused blobs are never deleted without this' },
] as const

/** Checks the store user's permissions. Each check gives the command that grants the missing ones. */
function checkRights({ store: { details } }: FullHealth, url: string, hasBlobs: boolean): readonly Check[] {
  const { missingRights } = details
  if (typeof missingRights !== 'string') return []
  const required =
    missingRights === ''
      ? ok('rights', 'all required permissions granted')
      : wrong('rights', `missing: ${missingRights}`, grantAdvice(url, missingRights))
  const optional = OPTIONAL_RIGHTS.flatMap(({ detail, name, purpose }) => {
    const missing = String(details[detail] ?? '')
    const report = hasBlobs && detail === 'missingBlobRights' ? wrong : note
    return missing === '' ? [] : [report(name, `missing: ${missing}`, `${purpose}: ${grantAdvice(url, missing)}`)]
  })
  return [required, ...optional]
}

function grantAdvice(url: string, missing: string): string {
  const user = /^[^/]*\/\/([\w.-]+)(?::[^/]*)?@/.exec(url)?.[1] ?? 'NAME'
  return url.startsWith('redis')
    ? `run ACL SETUSER ${user} ${missing.replaceAll(', ', ' ')}`
    : `run holdfast migrate --role ${user} as the owner of the schema`
}
