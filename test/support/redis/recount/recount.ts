/**
 * Checks the consistency of a namespace from a dump of its raw keys. Every job must be in exactly the index that its
 * record implies, and every index entry must have a job. This module duplicates the key layout on purpose, so that it
 * is independent of the store that it checks.
 */
import { createHash } from 'node:crypto'
import type { Column, Dump } from '../dump.ts'
import { withoutArchive } from './recount-archive.ts'
import { deduplicationFaults, followUpsIn, NEVER } from './recount-deduplication.ts'
import { dependencyFaults, LINK_TYPES } from './recount-dependencies.ts'
import { KEY_META_FIELDS, KEY_TYPES, keyFaults } from './recount-keys.ts'
import { scheduleFaults } from './recount-schedules.ts'
import { SEQUENCE_META_FIELDS, SEQUENCE_TYPES, sequenceFaults } from './recount-sequences.ts'
import { stepFaults } from './recount-steps.ts'
import { streamFaults, streamKeyOf } from './recount-streams.ts'
import { asOrdinary, partitionFaults } from './recount-topic.ts'

const TYPES: Readonly<Record<string, Column['type']>> = {
  meta: 'hash',
  ...{ defs: 'hash', run: 'hash', failures: 'hash', terms: 'hash', history: 'hash' },
  ...{ outputs: 'hash', progress: 'hash', logs: 'hash', idempotency: 'hash', keyed: 'hash', concurrency: 'hash' },
  fifo: 'list',
  ...{
    ready: 'zset',
    scheduled: 'zset',
    retrying: 'zset',
    aside: 'zset',
    leases: 'zset',
    deadlines: 'zset',
    parked: 'zset',
  },
  ...{ completed: 'zset', cancelled: 'zset', dlq: 'zset', keep: 'zset', keep_outputs: 'zset' },
  ...{ steps: 'hash', stepped: 'zset' },
  ...{ dedupe: 'hash', throttles: 'zset' },
  ...LINK_TYPES,
  ...KEY_TYPES,
  ...SEQUENCE_TYPES,
}
const META_FIELDS = [
  'sequence',
  'start_log',
  'turns',
  'removed',
  'paused',
  'orphans',
  'waited',
  'unknown',
  'retention',
  'limits',
  'starts',
  'parked_after',
  'gate',
  'expected_wait',
  'arrivals',
  'topic',
  'partitions',
  'before',
  'linked',
  ...KEY_META_FIELDS,
  ...SEQUENCE_META_FIELDS,
  'follow_ups',
  ...['archive_bytes', 'archive_closed', 'last_restore', 'swaps'],
].concat(['I', 'R', 'K', 'E'].map((letter) => `held_${letter}`))
/** The offset added to the sequence counter of a topic or a queue with an enqueue rate limit. */
const GATED = 1e15
/** The indexes that may hold a job, by its run state. `-` means that it never ran. */
const PLACES: Readonly<Record<string, readonly string[]>> = {
  '-': ['fifo', 'ready', 'scheduled', 'parked'],
  // A job is in `scheduled` in this state if it waited for its parents and now waits for its delay.
  // An edit leaves a job in `fifo` unless it changes the priority or run time.
  Q: ['fifo', 'ready', 'parked', 'scheduled'],
  W: ['retrying', 'scheduled', 'ready', 'parked'],
  R: ['leases'],
  X: ['leases'],
  C: ['completed'],
  K: ['cancelled'],
  D: ['dlq'],
}
const ASIDE = ['ready', 'scheduled', 'retrying', 'parked']
const WAITING = ['fifo', ...ASIDE]
const TERMINAL = ['completed', 'cancelled', 'dlq']
/** Length of the time and sequence prefix of an entry in `fifo` and `ready`. */
const ORDER_LENGTH = 27

const DEFINITION = /^(\d{13}) (\d{14}) (-?\d+) (-?\d*) (-?\d*)\n([^\n]*)\n([^\n]*)\n/
const RUN = /^([RXQWCKD])([^|]*)\|(\d+)\|(\d+)\|(\d{14})\|(\d*),(\d+),(-?\d+)(|\|[\s\S]*)$/

interface Job {
  readonly sequence: string
  readonly priority: number
  readonly deadline: string
  /** The run state, or `-` if the job never ran. */
  readonly state: string
  readonly runAt: number
  readonly key: string | null
  readonly concurrencyKey: string | null
}

type Report = (what: string) => void

/** Returns a description of each inconsistency. */
export function recount(stored: Dump, namespace: string): readonly string[] {
  const faults: string[] = []
  const dump = withoutArchive(
    new Map([...stored].filter(([name]) => !/\}:move_(mark|slots|version)$/.test(name))),
    (fault) => faults.push(fault),
  )
  const queues = new Map<string, Map<string, Column>>()
  const topics = new Map<string, Map<string, Column>>()
  let registry: ReadonlyMap<string, number> = new Map()
  for (const [name, column] of dump) {
    if (name.startsWith(`hf:{${namespace}}:`)) {
      if (column.type === 'zset' && name === `hf:{${namespace}}:lanes`) registry = column.scores
      else if (
        !/:(keyspace(:lock|:provisional)?|wake:[^:]*|nudge:[^:]*|workers|beats|members|member_changes|member_expiry|named_limit(s|:.*)|retention:meta|types:(meta|expiry)|task_locks|task_lock_expiry|clock|shortened_history|refused_bytes|recheck_position|walk_position|series_names|series:backlog:\d+|series:\d+:\d+|topics|linked|effect_queues|streams|schedule[a-z_]*)$/.test(
          name,
        )
      )
        faults.push(`unknown key ${name}`)
      continue
    }
    if (streamKeyOf(name) !== null) continue
    const [, queue = '', topic = '', role = ''] = /^hf:\{[^:]*:([^}]*)\}:(topic:)?(.*)$/.exec(name) ?? []
    if (topic !== '') topics.set(queue, (topics.get(queue) ?? new Map<string, Column>()).set(role, column))
    else queues.set(queue, (queues.get(queue) ?? new Map<string, Column>()).set(role, column))
  }
  faults.push(...workerFaults(dump, namespace), ...scheduleFaults(dump, namespace), ...streamFaults(dump, namespace))
  for (const [name, columns] of queues) {
    // A worker records its retention even for a queue that has no jobs.
    const meta = columns.get('meta')
    const hasOnlyRetention = columns.size === 1 && meta?.type === 'hash' && meta.fields.has('retention')
    if (!registry.has(name) && !hasOnlyRetention) faults.push(`${name}: not in the registry of queues`)
    new QueueCount(columns, (what) => faults.push(`${name}: ${what}`)).check()
    faults.push(...keyFaults(columns).map((fault) => `${name}: ${fault}`))
    faults.push(...dependencyFaults(columns).map((fault) => `${name}: ${fault}`))
  }
  for (const [name, columns] of topics) {
    faults.push(...partitionFaults(columns).map((fault) => `topic ${name}: ${fault}`))
    new QueueCount(asOrdinary(columns), (what) => faults.push(`topic ${name}: ${what}`)).check()
    faults.push(...dependencyFaults(columns).map((fault) => `topic ${name}: ${fault}`))
  }
  return faults
}

/** Checks that each worker has both a record and a heartbeat time. */
function workerFaults(dump: Dump, namespace: string): readonly string[] {
  const workers = dump.get(`hf:{${namespace}}:workers`)
  const beats = dump.get(`hf:{${namespace}}:beats`)
  const recorded = workers?.type === 'hash' ? [...workers.fields.keys()] : []
  const timed = beats?.type === 'zset' ? [...beats.scores.keys()] : []
  return [
    ...recorded.filter((id) => !timed.includes(id)).map((id) => `worker ${id} has no heartbeat`),
    ...timed.filter((id) => !recorded.includes(id)).map((id) => `the heartbeat of ${id} has no worker`),
  ]
}

class QueueCount {
  private readonly columns: ReadonlyMap<string, Column>
  private readonly report: Report
  private readonly jobs = new Map<string, Job>()
  /** The indexes in which each job was found. */
  private readonly places = new Map<string, string[]>()

  constructor(columns: ReadonlyMap<string, Column>, report: Report) {
    this.columns = columns
    this.report = report
  }

  check(): void {
    for (const [role, { type }] of this.columns)
      if (TYPES[role] !== type) this.report(`${role} is an unexpected ${type}`)
    this.readJobs()
    this.checkMeta()
    this.countFifo()
    this.countReady()
    this.countParked()
    for (const set of ['scheduled', 'retrying']) this.countLater(set)
    for (const set of TERMINAL) this.countBySequence(set)
    for (const id of this.zset('leases').keys()) this.found(id, 'leases')
    for (const [id, job] of this.jobs) this.checkPlace(id, job)
    this.checkAside()
    this.checkDeadlines()
    this.checkColumns()
    this.checkKeys()
    for (const fault of deduplicationFaults(this.columns)) this.report(fault)
    for (const fault of sequenceFaults(this.columns)) this.report(fault)
    for (const fault of stepFaults(this.hash('steps'), this.zset('stepped'), this.jobs)) this.report(fault)
  }

  private hash(role: string): ReadonlyMap<string, string> {
    const column = this.columns.get(role)
    return column?.type === 'hash' ? column.fields : new Map()
  }

  private zset(role: string): ReadonlyMap<string, number> {
    const column = this.columns.get(role)
    return column?.type === 'zset' ? column.scores : new Map()
  }

  private found(id: string, place: string): void {
    if (!this.jobs.has(id)) this.report(`${place} has ${id}, which is not in defs`)
    this.places.set(id, [...(this.places.get(id) ?? []), place])
  }

  private readJobs(): void {
    const runs = this.hash('run')
    const sequences = new Set<string>()
    for (const [id, text] of this.hash('defs')) {
      const header = DEFINITION.exec(text)
      const runText = runs.get(id)
      const run = runText === undefined ? null : RUN.exec(runText)
      if (header === null || (runText !== undefined && run === null)) {
        this.report(`the record of ${id} cannot be read`)
        continue
      }
      const [, created, sequence = '', priority, deadline = '', runAt, , options = ''] = header
      if (sequences.has(sequence)) this.report(`two jobs have sequence ${sequence}`)
      sequences.add(sequence)
      if (run !== null && run[5] !== sequence) this.report(`the run of ${id} has sequence ${run[5]}, not ${sequence}`)
      this.jobs.set(id, {
        sequence,
        priority: Number(priority),
        deadline,
        state: run?.[1] ?? '-',
        runAt: Number(run?.[8] ?? (runAt || created)),
        ...keysOf(options),
      })
    }
  }

  private checkMeta(): void {
    const meta = this.hash('meta')
    const keyLogs = [...this.hash('key_state').keys()].map((key) => `start_log:${key}`)
    for (const field of meta.keys())
      if (!META_FIELDS.includes(field) && !keyLogs.includes(field)) this.report(`meta has a field ${field}`)
    const gated = meta.has('gate') || meta.has('topic') ? GATED : 0
    // If the feed records all state changes, the counter has a further offset of twice `GATED`.
    const sequence = Number(meta.get('sequence') ?? 0)
    const last = (meta.has('feed') ? sequence % (2 * GATED) : sequence) - gated
    if (last < 0 || last >= GATED) this.report(`meta has the sequence ${last} ${gated > 0 ? 'with' : 'without'} a gate`)
    if (this.zset('parked').size > 0 && !meta.has('limits')) this.report('jobs are parked in a queue without limits')
    for (const [id, { sequence }] of this.jobs)
      if (Number(sequence) > last) this.report(`${id} has sequence ${sequence} after the last, ${last}`)
    if (Number(meta.get('orphans') ?? 0) !== 0) this.report(`meta counts ${meta.get('orphans')} orphans`)
    const others = [...this.columns.keys()].filter(
      (role) =>
        !['meta', 'dedupe', 'throttles'].includes(role) &&
        !Object.hasOwn({ ...LINK_TYPES, ...KEY_TYPES, ...SEQUENCE_TYPES }, role),
    )
    if (this.hash('defs').size === 0 && others.length > 0) this.report(`without jobs, and yet it has ${others}`)
  }

  private countFifo(): void {
    const column = this.columns.get('fifo')
    const items = column?.type === 'list' ? column.items : []
    let removed = 0
    let last = ''
    for (const entry of items) {
      const order = entry.slice(0, ORDER_LENGTH)
      if (order <= last || order.length < ORDER_LENGTH) this.report(`fifo has ${entry} out of order`)
      last = order
      if (entry.length === ORDER_LENGTH) {
        removed += 1
        continue
      }
      const id = entry.slice(ORDER_LENGTH)
      this.found(id, 'fifo')
      const job = this.jobs.get(id)
      if (job === undefined) continue
      if (order !== orderOf(job)) this.report(`fifo has ${id} as ${order}, not ${orderOf(job)}`)
      if (job.priority !== 0) this.report(`fifo has ${id} of priority ${job.priority}`)
    }
    const counted = Number(this.hash('meta').get('removed') ?? 0)
    if (counted !== removed) this.report(`meta counts ${counted} removed from fifo, which has ${removed}`)
    if (removed > 0 && removed === items.length) this.report('fifo has nothing but removed entries')
  }

  private countReady(): void {
    for (const [entry, score] of this.zset('ready')) {
      const id = entry.slice(ORDER_LENGTH)
      this.found(id, 'ready')
      const job = this.jobs.get(id)
      if (job === undefined) continue
      if (!entry.startsWith(orderOf(job))) this.report(`ready has ${entry}, not ${orderOf(job)}${id}`)
      // Compare by sum, so that 0 and -0 are equal.
      if (score + job.priority !== 0) this.report(`ready has ${id} at ${score}, its priority is ${job.priority}`)
    }
  }

  private countParked(): void {
    for (const [member, score] of this.zset('parked')) {
      const id = member.slice(50 + ORDER_LENGTH)
      this.found(id, 'parked')
      const job = this.jobs.get(id)
      if (job === undefined) continue
      const digest = createHash('sha1')
        .update(Buffer.from(job.concurrencyKey ?? '', 'latin1'))
        .digest('hex')
      const rank = String(2 ** 31 - 1 - job.priority).padStart(10, '0')
      if (score !== 0 || member !== digest + rank + orderOf(job) + id) this.report(`parked has ${id} as ${member}`)
      if (job.concurrencyKey === null && this.hash('meta').get('limits')?.endsWith(' k') !== true)
        this.report(`parked has ${id}, which has no key`)
    }
  }

  private countLater(set: string): void {
    const followUps = followUpsIn(this.columns)
    for (const [entry, score] of this.zset(set)) {
      const [, sequence, priority, id = ''] = /^(.{14})(-?\d+):(.*)$/s.exec(entry) ?? []
      this.found(id, set)
      const job = this.jobs.get(id)
      if (job === undefined) continue
      if (sequence !== job.sequence || Number(priority) !== job.priority) this.report(`${set} has ${id} as ${entry}`)
      const isBlocked = followUps.has(id) || (score === NEVER && this.hash('sequence_positions').has(id))
      if (score !== job.runAt && !isBlocked) this.report(`${set} has ${id} at ${score}, not ${job.runAt}`)
    }
  }

  private countBySequence(set: string): void {
    for (const [id, score] of this.zset(set)) {
      this.found(id, set)
      const job = this.jobs.get(id)
      if (job !== undefined && score !== Number(job.sequence))
        this.report(`${set} has ${id} at ${score}, not ${job.sequence}`)
    }
  }

  private checkPlace(id: string, { state }: Job): void {
    const places = this.places.get(id) ?? []
    const [place] = places
    const fits = places.length === 1 && place !== undefined && PLACES[state]?.includes(place) === true
    if (state === 'W' && place === 'scheduled' && !this.zset('stepped').has(id))
      this.report(`${id} sleeps without steps`)
    if (!fits) this.report(`${id} in state ${state} is in ${places.join(' and ') || 'no place'}`)
  }

  private isIn(id: string, places: readonly string[]): boolean {
    return this.places.get(id)?.some((place) => places.includes(place)) === true
  }

  private checkAside(): void {
    const aside = this.zset('aside')
    for (const [id, { sequence }] of this.jobs) {
      const score = aside.get(id)
      if (this.isIn(id, ASIDE) ? score !== Number(sequence) : score !== undefined)
        this.report(`aside has ${id} at ${score ?? 'no place'}`)
    }
    for (const id of aside.keys()) if (!this.jobs.has(id)) this.report(`aside has ${id}, which is not in defs`)
  }

  private checkDeadlines(): void {
    const deadlines = this.zset('deadlines')
    for (const [id, { deadline }] of this.jobs) {
      const score = deadlines.get(id)
      const expected = deadline !== '' && this.isIn(id, WAITING) ? Number(deadline) : undefined
      if (score !== expected) this.report(`deadlines has ${id} at ${score ?? 'no place'}, not ${expected ?? 'none'}`)
    }
    for (const id of deadlines.keys()) if (!this.jobs.has(id)) this.report(`deadlines has ${id}, which is not in defs`)
  }

  /** Checks that the other per-job data belongs to an existing job and matches its state. */
  private checkColumns(): void {
    for (const role of ['run', 'failures', 'terms', 'history', 'progress', 'logs'])
      for (const id of this.hash(role).keys())
        if (!this.jobs.has(role === 'history' ? id.replace(/#\d*$/, '') : id))
          this.report(`${role} has ${id}, which is not in defs`)
    for (const [id, text] of this.hash('run')) {
      const hasFinishTime = RUN.exec(text)?.[9] !== ''
      if (hasFinishTime !== this.isIn(id, TERMINAL))
        this.report(`the run of ${id} ${hasFinishTime ? 'tells' : 'lacks'} an end`)
    }
    for (const [id, text] of this.hash('logs')) {
      const [head = '', ...lines] = text.split('\n').slice(0, -1)
      if (head !== `${lines.at(-1)?.split(' ', 2).join(' ')} ${lines.length}`)
        this.report(`the log of ${id} has ${lines.length} lines, but says ${head}`)
    }
    for (const id of this.zset('keep').keys())
      if (!this.isIn(id, TERMINAL)) this.report(`keep has ${id}, which has not ended`)
    const outputs = this.hash('outputs')
    for (const id of outputs.keys())
      if (!this.isIn(id, ['completed'])) this.report(`outputs has ${id}, which is not completed`)
    for (const id of this.zset('keep_outputs').keys())
      if (!outputs.has(id)) this.report(`keep_outputs has ${id}, which has no output`)
  }

  private checkKeys(): void {
    const shared = this.hash('concurrency')
    for (const [id, { concurrencyKey }] of this.jobs)
      if ((shared.get(id) ?? null) !== concurrencyKey) this.report(`concurrency has ${id} as ${shared.get(id)}`)
    for (const id of shared.keys()) if (!this.jobs.has(id)) this.report(`concurrency has ${id}, which is not in defs`)
    const [owners, names] = [this.hash('idempotency'), this.hash('keyed')]
    for (const [id, { key }] of this.jobs) {
      if ((names.get(id) ?? null) !== key) this.report(`keyed has ${id} as ${names.get(id) ?? 'nothing'}, not ${key}`)
      if (key !== null && owners.get(key) !== id)
        this.report(`idempotency has ${key} for ${owners.get(key)}, not ${id}`)
    }
    for (const [key, id] of owners)
      if (this.jobs.get(id)?.key !== key) this.report(`idempotency has ${key} for ${id}, which is not so named`)
    for (const id of names.keys()) if (!this.jobs.has(id)) this.report(`keyed has ${id}, which is not in defs`)
  }
}

const orderOf = ({ runAt, sequence }: Job): string => String(runAt).padStart(13, '0') + sequence

/** Reads the idempotency and concurrency keys from a job's options. The dump is Latin-1, but the options are UTF-8. */
function keysOf(options: string): Pick<Job, 'key' | 'concurrencyKey'> {
  if (options === '') return { key: null, concurrencyKey: null }
  const { idempotencyKey, concurrencyKey }: { idempotencyKey?: string; concurrencyKey?: string } = JSON.parse(options)
  return { key: idempotencyKey ?? null, concurrencyKey: concurrencyKey ?? null }
}
