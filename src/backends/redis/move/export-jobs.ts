/** Reads jobs as the records of a move, with one command per hash for each page. */
import type { ParentPolicy } from '../../../core/job.ts'
import { chunksOf, groupBy } from '../../../core/values/chunks.ts'
import { Flag, StateCode } from '../../../lua/key-map/codes.ts'
import { Key, Meta, StepField } from '../../../lua/key-map/keys.ts'
import {
  ChildRecord,
  Digest,
  History,
  ParentFlag,
  RunState,
  Sequence,
  SequenceHold,
  SequenceMember,
  ValueKind,
} from '../../../lua/key-map/records.ts'
import { MOVE_PAGE } from '../../mover.ts'
import type { MovedJob } from '../../protocol/index.ts'
import { withArchived } from '../archive/lookup.ts'
import type { RedisReply } from '../connection/servers.ts'
import { POLICIES } from '../dependencies/dependencies.ts'
import { decodeJob, mergeArchived } from '../jobs/read.ts'
import { parseJson } from '../jobs/record.ts'
import { parseLog } from '../jobs/update.ts'
import { decodeLetter, listOf, optionalNumber, optionalText, textOf } from '../reply.ts'
import { type ListedJob, listJobs } from './list-jobs.ts'
import { parseParent } from './relations.ts'
import type { Slot } from './slot.ts'
import { exportSteps } from './steps.ts'

/** The hash of each value, and the text before and after the job's id in its field. */
const COLUMNS = {
  definition: [Key.definitions],
  run: [Key.runs],
  failure: [Key.failures],
  terms: [Key.retry_settings],
  output: [Key.outputs],
  progress: [Key.progress],
  log: [Key.logs],
  history: [Key.history],
  ringCount: [Key.history, '', '#'],
  stepHeader: [Key.steps, StepField.HEADER],
  outputHeader: [Key.steps, `${StepField.OUTPUT_HEADER} `],
  dedupeField: [Key.dedupe],
  parent: [Key.parents],
  child: [Key.blocked_children],
  position: [Key.sequence_positions],
  placement: [Key.placements],
} as const

type Stored = Partial<Record<keyof typeof COLUMNS | 'generation', RedisReply>>

const { INPUT, OUTPUT, PROGRESS, LOG, FAILURE, ATTEMPTS } = ValueKind
const ARCHIVED_KINDS = INPUT + OUTPUT + PROGRESS + LOG + FAILURE + ATTEMPTS
const POLICY_BY_CODE = Object.fromEntries(Object.entries(POLICIES).map(([name, code]) => [code, name as ParentPolicy]))
const EMPTY = Buffer.alloc(0)
const [SCHEDULED, RETRYING] = [Buffer.from(StateCode.SCHEDULED), Buffer.from(StateCode.RETRYING)]

export function valueBytes({
  payload,
  output,
  progress,
  steps = [],
  signals,
  logs = [],
  history = [],
  metadata,
}: MovedJob): number {
  let bytes = payload.length + (output?.length ?? 0) + (progress?.length ?? 0)
  for (const { value } of [...steps, ...(signals?.pending ?? [])]) bytes += value.length
  for (const { head } of steps) bytes += head.length
  for (const { text } of logs) bytes += text.length
  for (const { failure } of history) bytes += JSON.stringify(failure).length
  return bytes + JSON.stringify(metadata).length
}

export async function* exportJobs(queues: readonly Slot[], isClosed: boolean): AsyncGenerator<readonly MovedJob[]> {
  const page: MovedJob[] = []
  let pageBytes = 0
  for await (const listed of listJobs(queues, isClosed))
    for (const chunk of chunksOf(listed, ({ bytes }) => bytes, { size: MOVE_PAGE.bytes, count: MOVE_PAGE.records }))
      for (const job of await readJobs(chunk)) {
        pageBytes += valueBytes(job)
        if (page.push(job) < MOVE_PAGE.records && pageBytes < MOVE_PAGE.bytes) continue
        yield page.splice(0)
        pageBytes = 0
      }
  yield page
}

async function readJobs(listed: readonly ListedJob[]): Promise<readonly MovedJob[]> {
  const jobs = listed.map((job) => ({ job, stored: {} as Stored }))
  const reads = [...groupBy(jobs, ({ job }) => job.slot)].flatMap(([slot, group]) =>
    Object.entries(COLUMNS).map(async ([name, [role, prefix = '', suffix = '']]) => {
      if ((await slot.count('HLEN', role)) === 0) return
      const values = await slot.fields(
        role,
        group.map(({ job }) => prefix + job.id + suffix),
      )
      for (const [index, { stored }] of group.entries()) stored[name as keyof Stored] = values[index] ?? null
      if (role !== Key.placements) return
      const generation = await slot.read('HGET', Key.meta, Meta.GENERATION)
      for (const { stored } of group) stored.generation = generation
    }),
  )
  await Promise.all(reads)
  const records = await Promise.all(jobs.map(({ job, stored }) => (stored.definition ? toRecord(job, stored) : null)))
  return records.filter((record) => record !== null)
}

/** Returns the job's log, and its row as job_read.lua would return it. Null if the job has changed meanwhile. */
async function readRow({ slot, id, scores: [scheduledAt = null, retryAt = null] }: ListedJob, stored: Stored) {
  const { definition = null, run = null, failure = null, terms = null, output = null, progress = null } = stored
  const ringCount = optionalNumber(stored.ringCount) ?? 0
  let history = stored.history ?? EMPTY
  if (ringCount > 0) {
    const fields = Array.from({ length: History.RING_SIZE }, (_, index) => `${id}#${index}`)
    history = Buffer.from(textOf(history) + (await slot.texts(Key.history, fields)).join(''))
  }
  const dueAt = scheduledAt ?? retryAt
  const state = dueAt === null ? EMPTY : scheduledAt === null ? RETRYING : SCHEDULED
  const row: RedisReply = [definition, run, state, dueAt, null, failure, terms, output, progress, history, ringCount]
  const hot = { row: row as RedisReply, log: stored.log }
  return withArchived<typeof hot | null>({ session: slot.session, queue: slot.name }, id, hot, {
    kinds: ARCHIVED_KINDS,
    runOf: (each) => each && run,
    reread: async () => (optionalText(await slot.read('HGET', Key.runs, id)) === optionalText(run) ? hot : null),
    merge: (_each, values) => ({ row: mergeArchived(row, values, ARCHIVED_KINDS), log: values.get(LOG) }),
  })
}

async function toRecord(listed: ListedJob, stored: Stored): Promise<MovedJob | null> {
  const { slot } = listed
  const read = await readRow(listed, stored)
  if (read === null) return null
  const [id, placement] = [slot.fullId(listed.id), optionalText(stored.placement)]
  const { job, attempts, sequence } = decodeJob({ id, queue: slot.name, placement }, listOf(read.row))
  const logs = parseLog(optionalText(read.log), { id, after: null, limit: Infinity })
  const [outputOwner, , lastChunk = 0] = optionalText(stored.outputHeader)?.split(' ').map(Number) ?? []
  const isOld = placement !== null && job.finishedAt === null && placement[0] !== optionalText(stored.generation)?.[0]
  return Object.assign(
    job,
    { leaseExpiresAt: undefined },
    attempts.length > 0 && { history: attempts },
    logs.length > 0 && { logs },
    outputOwner === sequence && { lastChunk },
    isOld && { isInOldPartition: true },
    job.state === 'scheduled' && optionalText(stored.run)?.[0] === RunState.WAITING && { isSuspended: true },
    parentFields(job, listed, stored),
    stored.position && sequenceFields(job, textOf(stored.position)),
    stored.stepHeader && (await exportSteps(slot, job, textOf(stored.stepHeader))),
    job.state === 'waiting' && (await readBlockers(job, listed, stored)),
  )
}

/** A pinned parent has a flag in place of each expiry time that has passed. */
function parentFields(
  { finishedAt, output }: MovedJob,
  { slot, scores }: ListedJob,
  stored: Stored,
): Partial<MovedJob> {
  const { flags } = parseParent(optionalText(stored.parent))
  const [, , jobExpiry, outputExpiry] = scores
  const keepUntil = jobExpiry ?? (flags.includes(ParentFlag.JOB_EXPIRED) ? finishedAt : null)
  const outputUntil = outputExpiry ?? (flags.includes(ParentFlag.OUTPUT_EXPIRED) ? finishedAt : null)
  const replay = stored.terms ? parseJson<{ madeGoodBy?: string }>(textOf(stored.terms), 'terms').madeGoodBy : undefined
  return {
    ...(keepUntil !== null && { keepUntil }),
    ...(output !== null && outputUntil !== null && outputUntil < (keepUntil ?? Infinity) && { outputUntil }),
    ...(flags.includes(ParentFlag.HAS_CHILDREN) && !flags.includes(ParentFlag.DELETED) && { hasChildren: true }),
    ...(replay !== undefined && { resolvedBy: slot.fullId(replay) }),
  }
}

function sequenceFields({ state }: MovedJob, position: string): Partial<MovedJob> {
  if (position.endsWith(SequenceHold.HOLDING)) return { holdsSequence: true }
  const number = Number(position.slice(Digest.SHORT_LENGTH, Digest.SHORT_LENGTH + Sequence.DIGITS))
  return state === 'waiting' && number < 0 ? { frontRank: -number - SequenceMember.COUNTDOWN_START } : {}
}

async function readBlockers(
  { createdAt }: MovedJob,
  { slot, id }: ListedJob,
  stored: Stored,
): Promise<Partial<MovedJob>> {
  if (stored.child) {
    const [, policy, , , delay, runAt] = textOf(stored.child).split(' ')
    const [row] = listOf(await slot.session.run('dependency_read', slot.name, [1, '', Flag.OFF, id]))
    const parents = listOf(listOf(row)[0]).map(textOf).sort()
    const delayMs = runAt === ChildRecord.UNSET ? Number(delay) : null
    const waits = { parents, onFailure: decodeLetter(POLICY_BY_CODE, policy), delayMs }
    return { waits, runAt: delayMs === null ? Number(runAt) : createdAt + delayMs }
  }
  if (!stored.dedupeField) return {}
  const [owner = id] = optionalText(await slot.read('HGET', Key.dedupe, textOf(stored.dedupeField)))?.split(' ') ?? []
  return owner === id ? {} : { followUpOf: slot.fullId(owner) }
}
