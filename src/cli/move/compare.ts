/**
 * Compares two stores that list their records in different orders. Each record adds its hash to one of a fixed number of
 * sums. If two sums differ, a second pass looks at only their records, to name the record and the field.
 */
import { hash } from 'node:crypto'
import type { MovedJob, MovedStream, MoveKind, MoveRecords } from '../../backends/protocol/index.ts'
import { HoldfastError } from '../../core/errors.ts'
import { isTerminal, JOB_STATES } from '../../core/job.ts'
import { type Page, readPages } from './pages.ts'
import type { Store } from './store.ts'

const SUMS = 65_536
/** Redis deletes a named limit when it expires, which could happen between the reads of the two stores. */
const LIMIT_MARGIN_MS = 60_000

const NAMES: { readonly [Kind in MoveKind]: (record: MoveRecords[Kind]) => string } = {
  limit: ({ id }) => id,
  queue: ({ queue }) => queue,
  key: ({ queue, key }) => `${key} of queue ${queue}`,
  retention: ({ queue }) => `of queue ${queue}`,
  type: ({ queue, type }) => `${type} in queue ${queue}`,
  job: ({ id }) => id,
  chunk: ({ id, end }) => `${end} of job ${id}`,
  dependency: ({ parent, child }) => `of ${child} on ${parent}`,
  deduplication: ({ queue, type, kind, key }) => `${kind} key ${key} of ${type} in queue ${queue}`,
  entity: ({ queue, name, key }) => `${name}/${key} in queue ${queue}`,
  schedule: ({ id }) => id,
  stream: ({ stream }) => stream,
  event: ({ stream, partition, offset }) => `${offset} of ${stream}/${partition}`,
}

export const isRecordedByWorkers = (kind: MoveKind): boolean => kind === 'retention' || kind === 'type'

export const nameOf = <Kind extends MoveKind>(kind: Kind, record: MoveRecords[Kind]): string =>
  `${kind} ${NAMES[kind](record)}`

/** Equal values have the same text, whatever the order of their properties. */
function canonical(value: unknown): string {
  if (typeof value === 'string') return `${value.length}"${value}`
  if (typeof value !== 'object' || value === null) return String(value)
  if (value instanceof Uint8Array) return `#${hash('sha256', value)}`
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`
  let text = '{'
  for (const name of Object.keys(value).sort()) {
    const each = (value as Record<string, unknown>)[name]
    if (each !== undefined) text += `${name}:${canonical(each)},`
  }
  return `${text}}`
}

const hashOf = (value: unknown): bigint => BigInt(`0x${hash('sha256', canonical(value)).slice(0, 16)}`)
const sumIndexOf = (name: string): number => Number.parseInt(hash('sha256', name).slice(0, 8), 16) % SUMS

/** `order` is the job that was enqueued before this one in its queue. It is undefined for other records. */
type Visitor = (name: string, record: object, order: string | undefined) => void

export interface Comparison {
  readonly source: Store
  readonly target: Store
  readonly skipsHistory: boolean
  /** Called with each page of the source. */
  readonly onPage: (page: Page) => void
}

const withGroupsByName = (stream: MovedStream): object => ({
  ...stream,
  groups: Object.fromEntries(stream.groups.map(({ group, positions }) => [group, positions])),
})

function pageVisitor(visit: Visitor, horizon: number): (page: Page) => void {
  const lastJobs = new Map<string, string>()
  return ({ kind, records }) => {
    // A worker that starts during the move changes these.
    if (isRecordedByWorkers(kind)) return
    for (const record of records) {
      const name = nameOf<MoveKind>(kind, record)
      if (kind === 'job') {
        const { queue, id } = record as MovedJob
        visit(name, record, lastJobs.get(queue))
        lastJobs.set(queue, id)
      } else if (kind === 'stream') visit(name, withGroupsByName(record as MovedStream), undefined)
      else if (kind !== 'limit' || (record as MoveRecords['limit']).expiresAt > horizon) visit(name, record, undefined)
    }
  }
}

async function visitBoth(comparison: Comparison, visitSource: Visitor, visitTarget: Visitor): Promise<void> {
  const { source, target, skipsHistory, onPage } = comparison
  const horizon = Math.max(await source.now(), await target.now()) + LIMIT_MARGIN_MS
  const visitAll = async (store: Store, visit: Visitor): Promise<void> => {
    const visitPage = pageVisitor(visit, horizon)
    for await (const page of readPages(store, skipsHistory && store === source)) {
      visitPage(page)
      if (store === source) onPage(page)
    }
  }
  await Promise.all([visitAll(source, visitSource), visitAll(target, visitTarget)])
}

/** Never shows a value, because values can be confidential. */
async function describeDifference(comparison: Comparison, sumIndex: number): Promise<string> {
  type Records = Map<string, ReadonlyMap<string, bigint>>
  const [expected, found]: [Records, Records] = [new Map(), new Map()]
  const collectIn =
    (records: Records): Visitor =>
    (name, record, order) => {
      if (sumIndexOf(name) !== sumIndex) return
      const fields = Object.entries({ ...record, order }).filter(([, value]) => value !== undefined)
      const hashes = new Map(fields.map(([field, value]) => [field, hashOf(value)]))
      records.set(records.has(name) ? `a second ${name}` : name, hashes)
    }
  await visitBoth({ ...comparison, onPage: () => {} }, collectIn(expected), collectIn(found))
  for (const name of new Set([...expected.keys(), ...found.keys()])) {
    const [left, right] = [expected.get(name), found.get(name)]
    if (left === undefined || right === undefined) return `only the ${left ? 'source' : 'target'} has ${name}`
    const fields = [...new Set([...left.keys(), ...right.keys()])].filter((each) => left.get(each) !== right.get(each))
    if (fields.length > 0) return `${name} differs in ${fields.join(', ')}`
  }
  return 'a store has changed during the comparison'
}

/** The counts do not come from the export, so they reveal a job that the source has failed to export. */
async function compareBacklogs({ source, target }: Comparison): Promise<string | null> {
  const surplus = new Map<string, number>()
  for (const store of [source, target])
    for (const { queue, counts } of (await store.backend.ask('queue.stats', { queues: null })).queues) {
      const backlog = JOB_STATES.reduce((sum, state) => sum + (isTerminal(state) ? 0 : counts[state]), 0)
      surplus.set(queue, (surplus.get(queue) ?? 0) + (store === source ? backlog : -backlog))
    }
  const [queue] = [...surplus].find(([, count]) => count !== 0) ?? []
  return queue === undefined ? null : `queue ${queue} has a different number of unfinished jobs`
}

/** Reads both stores, and throws STORE_CORRUPT unless they are equal. */
export async function compareStores(comparison: Comparison): Promise<void> {
  const sums = new BigUint64Array(SUMS)
  const addWith =
    (sign: bigint): Visitor =>
    (name, record, order) => {
      const index = sumIndexOf(name)
      sums[index] = (sums[index] ?? 0n) + sign * hashOf([record, order])
    }
  await visitBoth(comparison, addWith(1n), addWith(-1n))
  const sumIndex = sums.findIndex((sum) => sum !== 0n)
  const difference = await (sumIndex === -1 ? compareBacklogs(comparison) : describeDifference(comparison, sumIndex))
  if (difference !== null) throw new HoldfastError('STORE_CORRUPT', `the copy differs from the source: ${difference}`)
}
