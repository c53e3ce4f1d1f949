/** The conditions for a move. Each check only reads, and returns the problem or null. */
import { randomUUID } from 'node:crypto'
import type { Capabilities, CapabilityName } from '../../backends/capabilities.ts'
import { CLOCK_TOLERANCE_MS, type MoveKind } from '../../backends/protocol/index.ts'
import { isHoldfastError } from '../../core/errors.ts'
import { formatDuration } from '../../observe/explain/wording.ts'
import { infosOf, seenAndLoadingWorkers } from '../../worker/worker-list.ts'
import { isRecordedByWorkers, nameOf } from './compare.ts'
import type { TargetFacts } from './inspect.ts'
import { describeClosure, isClosed, type Mark } from './mark.ts'
import { readPages } from './pages.ts'
import { Store } from './store.ts'

export interface CheckSettings {
  /** Allows a target that was the source of an earlier move, and deletes its data. */
  readonly replacesTarget?: boolean
  /** Refuses to move the jobs of a durable store into one that can lose them. */
  readonly keepsDurability?: boolean
}

function closureProblem(side: 'source' | 'target', mark: Mark): string {
  const { reason, advice } = describeClosure(mark)
  return `the ${side} ${reason}; ${advice}`
}

export async function checkWorkers({ backend, label }: Store): Promise<string | null> {
  const worker = infosOf(await seenAndLoadingWorkers(backend)).find(({ isAlive }) => isAlive)
  if (worker === undefined) return null
  return `worker ${worker.id} (pid ${worker.pid} on ${worker.host}) is live on ${label}; stop all workers and stream consumers first. If it has crashed, wait for its heartbeat to expire`
}

/** A namespace in which a worker has only been started counts as empty. */
async function firstRecord(store: Store): Promise<string | null> {
  for await (const { kind, records } of readPages(store, false))
    if (!isRecordedByWorkers(kind) && records[0] !== undefined) return nameOf<MoveKind>(kind, records[0])
  return null
}

export async function checkEmpty(target: Store): Promise<string | null> {
  const record = await firstRecord(target)
  if (record === null) return null
  return `namespace '${target.client.namespace}' of the target is not empty: it has ${record}; use a new file, database or schema`
}

/** Moving a mistyped namespace would report success, and the application would start without its jobs. */
async function checkUsed(source: Store): Promise<string | null> {
  if (source.mark !== null || (await firstRecord(source)) !== null) return null
  return `namespace '${source.client.namespace}' of ${source.label} is empty; check --url and --namespace. An empty namespace needs no move`
}

function checkDurability(source: Store, target: TargetFacts): string | null {
  if (target.capabilities.durableJobs || !source.capabilities.durableJobs) return null
  return "the target can lose jobs; set appendonly yes, appendfsync always and maxmemory-policy noeviction, declare your host's guarantee with durability= in the URL, or pass --allow-non-durable"
}

/** No store has the expected mark, so this change checks the permissions and writes nothing. */
export async function checkAccess({ mover }: Store): Promise<string | null> {
  try {
    await mover.setMark(randomUUID(), { isClosed: false, text: randomUUID() })
    return null
  } catch (error) {
    if (isHoldfastError(error) && (error.code === 'STORE_DENIED' || error.code === 'STORE_READONLY'))
      return error.message
    throw error
  }
}

async function checkTarget(source: Store, target: Store, replacesTarget: boolean): Promise<string | null> {
  const { mark } = target
  if (mark === null || !isClosed(mark)) return (await checkWorkers(target)) ?? checkEmpty(target)
  if (mark.phase === 'abandoned') return null
  if (mark.phase === 'left')
    return replacesTarget
      ? null
      : `the target still has the data that was moved to ${mark.to}; pass --replace to delete that data`
  return mark.phase !== 'leaving' && mark.moveId === source.mark?.moveId ? null : closureProblem('target', mark)
}

/** A worker cannot claim from a closed source, so a worker that starts after an interruption does not block the move. */
async function checkSource(source: Store): Promise<string | null> {
  const { mark } = source
  if (mark === null || !isClosed(mark)) return checkWorkers(source)
  return mark.phase === 'leaving' ? null : closureProblem('source', mark)
}

/** Stored times are absolute, so another clock would shift every delay, deadline and retention period. */
async function checkClocks(source: Store, target: TargetFacts): Promise<string | null> {
  const [sourceNow, targetNow] = await Promise.all([source.now(), target.now()])
  const skewMs = Math.abs(sourceNow - targetNow)
  if (skewMs <= CLOCK_TOLERANCE_MS) return null
  return `the clocks of the two stores differ by ${formatDuration(skewMs)}, and the limit is ${formatDuration(CLOCK_TOLERANCE_MS)}; correct the wrong clock`
}

export async function findProblems(source: Store, target: TargetFacts, settings: CheckSettings): Promise<string[]> {
  const checks = [
    checkSource(source),
    target instanceof Store ? checkTarget(source, target, settings.replacesTarget === true) : null,
    checkUsed(source),
    checkClocks(source, target),
    settings.keepsDurability ? checkDurability(source, target) : null,
  ]
  return (await Promise.all(checks)).filter((problem) => problem !== null)
}

export interface LostCapability {
  readonly name: CapabilityName
  readonly source: Capabilities[CapabilityName]
  readonly target: Capabilities[CapabilityName]
}

/** A higher rank is a stronger guarantee. */
const RANKS: Readonly<Partial<Record<CapabilityName, Readonly<Record<string, number>>>>> = {
  durability: { none: 0, process: 1, everysec: 2, always: 3, power: 3, replicated: 4 },
  notifications: { process: 0, sameHost: 1, network: 2 },
  leaseKeeper: { main: 0, thread: 1 },
}

export function lostCapabilities(source: Capabilities, target: Capabilities): LostCapability[] {
  const rankIn = (capabilities: Capabilities, name: CapabilityName): number =>
    RANKS[name]?.[String(capabilities[name])] ?? Number(capabilities[name] === true)
  return (Object.keys(source) as CapabilityName[])
    .filter((name) => rankIn(target, name) < rankIn(source, name))
    .map((name) => ({ name, source: source[name], target: target[name] }))
}
