/** Commands that list jobs: `jobs`, and `dlq` for dead letters. */

import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import {
  type Holdfast,
  HoldfastError,
  type JobPage,
  type JobRecord,
  type JobState,
  type ListOptions,
} from '../../index.ts'
import { type Command, type CommandContext, type ExitCode, userName, withStore } from '../command.ts'
import {
  defined,
  durationFlag,
  type FlagValues,
  numberFlag,
  pastInstantFlag,
  queueFlag,
  statesFlag,
  textFlag,
  UsageError,
} from '../input/arguments.ts'
import { findQueue } from '../input/find-queue.ts'
import { stateCell } from '../output/explanation.ts'
import type { Cell, Output } from '../output/output.ts'
import { lineLogger } from '../output/output.ts'
import { shorten, showNumber, showSpan } from '../output/text.ts'

const ORIGIN = 'http://localhost'
const POLL_MS = 100

const FILTER_FLAGS = {
  queue: { type: 'string', meaning: 'only jobs of this queue' },
  partition: { type: 'string', meaning: 'only jobs in this partition of the topic that --queue names' },
  type: { type: 'string', meaning: 'only jobs of this type' },
  key: { type: 'string', meaning: 'only jobs with this concurrency or idempotency key' },
  sequence: { type: 'string', meaning: 'only jobs with this sequence key; NAME/KEY for the messages of an entity' },
  worker: { type: 'string', meaning: 'only jobs whose current or last attempt is on this worker' },
  meta: { type: 'string', multiple: true, meaning: 'only jobs whose metadata has this value: tenant=42' },
  since: { type: 'string', meaning: 'only jobs enqueued since this time: a timestamp, or 2h for two hours ago' },
  until: { type: 'string', meaning: 'only jobs enqueued before this time' },
  order: { type: 'string', meaning: 'which jobs come first: newest or oldest; default newest' },
  limit: { type: 'string', meaning: 'maximum number of jobs; default 100' },
  cursor: { type: 'string', meaning: 'cursor from the previous page' },
} as const
const FILTER_USAGE =
  '[--queue NAME] [--partition P] [--type TYPE] [--key KEY] [--sequence KEY] [--worker ID] [--meta NAME=VALUE] [--since 2h] [--until 1h] [--order oldest] [--limit N] [--cursor CURSOR]'
/** Time limit for one page. If a filter matches few jobs, the command returns early with a cursor. */
const PAGE_TIMEOUT = '10s' as const

export const jobsCommand: Command = {
  name: 'jobs',
  usage: `jobs [--state STATE[,STATE]] [--waiting-for KIND] [--label TEXT] ${FILTER_USAGE}`,
  summary: 'list jobs',
  options: {
    state: { type: 'string', multiple: true, meaning: 'only jobs in these states: queued, running, dlq, …' },
    'waiting-for': { type: 'string', meaning: 'only jobs that wait for this: approval, signal, sub_job, …' },
    label: { type: 'string', meaning: 'only jobs whose label contains this text' },
    ...FILTER_FLAGS,
  },
  run: (context) => listJobs(context, statesFlag(context.flags, 'state')),
}

export const dlqCommand: Command = {
  name: 'dlq',
  usage: `dlq ${FILTER_USAGE} [--replay [--over 10m] [--children]]`,
  summary: 'list dead letters; --replay replays them',
  options: {
    ...FILTER_FLAGS,
    replay: { type: 'boolean', meaning: 'replay all matching dead letters, except those that were already replayed' },
    over: { type: 'string', meaning: 'with --replay: spread the start times over this duration' },
    children: {
      type: 'boolean',
      meaning: 'with --replay: also replay the children that were cancelled because these jobs failed',
    },
  },
  async run(context) {
    if (context.flags.replay === true) return replayDeadLetters(context)
    if (context.flags.over !== undefined) throw new UsageError('--over requires --replay')
    if (context.flags.children === true) throw new UsageError('--children requires --replay')
    await listJobs(context, ['dlq'])
    return 0
  },
}

async function replayDeadLetters(context: CommandContext): Promise<ExitCode> {
  const { flags, output } = context
  if (flags.limit !== undefined || flags.cursor !== undefined)
    throw new UsageError('--replay applies to all matching jobs: remove --limit and --cursor')
  if (flags.order !== undefined) throw new UsageError('--order applies only to a list: remove it, or remove --replay')
  const filter = parseFilter(flags)
  // The library warns about repeated steps. That warning must be shown whatever HOLDFAST_LOG is.
  const result = await withStore({ ...context, logger: lineLogger(context.warn) }, async (store) => {
    const { jobs } = await store.list({ ...filter, state: 'dlq', limit: 1 })
    if (jobs.length === 0 && filter.queue !== undefined) await findQueue(context, store, filter.queue)
    return replayAll(context, store, filter, {
      overMs: durationFlag(flags, 'over') ?? 0,
      children: flags.children === true,
    })
  })
  const { replayed, skipped, failed } = result
  output.result(result, () => {
    const hint = replayed === 0 ? '' : '; the dead letters remain until you run holdfast purge QUEUE --state dlq'
    output.line(`${showNumber(replayed)} replayed${hint}`)
    if (skipped > 0) output.line(`${showNumber(skipped)} skipped: already replayed, or changed in the meantime`)
    if (failed > 0) output.line(`${showNumber(failed)} could not be replayed; run holdfast replay ID to see why`)
  })
  return failed > 0 ? 1 : 0
}

async function listJobs(context: CommandContext, state: readonly JobState[] | undefined): Promise<void> {
  const { flags } = context
  const filter = parseFilter(flags)
  const { queue } = filter
  const options: ListOptions = defined({
    ...filter,
    state,
    waitingFor: textFlag(flags, 'waiting-for') as ListOptions['waitingFor'],
    label: textFlag(flags, 'label'),
    within: PAGE_TIMEOUT,
    order: textFlag(flags, 'order') as ListOptions['order'],
    limit: numberFlag(flags, 'limit'),
    cursor: textFlag(flags, 'cursor'),
  })
  return withStore(context, async (store) => {
    const page = await store.list(options)
    if (page.jobs.length === 0 && page.cursor === null && queue !== undefined) await findQueue(context, store, queue)
    showPage(context, page)
  })
}

const parseFilter = (flags: FlagValues): ListOptions =>
  defined({
    queue: queueFlag(flags),
    partition: numberFlag(flags, 'partition'),
    type: textFlag(flags, 'type'),
    key: textFlag(flags, 'key'),
    sequence: textFlag(flags, 'sequence'),
    worker: textFlag(flags, 'worker'),
    metadata: metadataFlag(textFlag(flags, 'meta')),
    since: pastInstantFlag(flags, 'since'),
    until: pastInstantFlag(flags, 'until'),
  })

/** Parses `tenant=42,plan=pro`. A comma is part of the value unless another `name=` follows it. */
function metadataFlag(text: string | undefined): Readonly<Record<string, string>> | undefined {
  if (text === undefined) return undefined
  const pairs = text.split(/,(?=[^,=]+=)/).map((pair) => /^([^=]+)=(.*)$/s.exec(pair))
  return Object.fromEntries(
    pairs.map((pair) => {
      if (pair === null)
        throw new UsageError(`--meta: expected NAME=VALUE, such as tenant=42; got ${JSON.stringify(text)}`)
      return [pair[1] ?? '', pair[2] ?? '']
    }),
  )
}

function showPage({ output }: CommandContext, page: JobPage): void {
  const { jobs, cursor, looked = 0 } = page
  output.result(page, () => {
    if (jobs.length > 0) showJobTable(output, jobs)
    else output.line(cursor === null ? 'No jobs.' : `No matches yet among the ${showNumber(looked)} jobs scanned.`)
    if (cursor !== null) output.line({ text: `More: --cursor ${cursor}`, style: 'dim' })
  })
}

export function showJobTable(output: Output, jobs: readonly JobRecord[]): void {
  const heads = ['JOB', 'TYPE', 'STATE', 'ATTEMPTS', 'AGE', 'ERROR']
  if (jobs.every(({ label }) => label === undefined)) output.table(heads, jobs.map(toRow))
  else
    output.table(
      [...heads, 'LABEL'],
      jobs.map((job) => [...toRow(job), shorten(job.label ?? '', 60)]),
    )
}

function toRow(job: JobRecord): readonly Cell[] {
  // Earlier failures of a completed job are shown by `job` and `explain`, not in the list.
  const failure = job.state === 'completed' ? null : job.lastFailure
  const reason = job.dlqCode ?? failure?.code ?? ''
  const message = failure?.message ?? ''
  return [
    { text: job.id, style: 'id' },
    shorten(job.entity === undefined ? job.type : `${job.type} (${job.entity.message})`, 40),
    stateCell(job.state),
    `${job.attempts}/${job.maxAttempts}`,
    showSpan(Math.max(0, Date.now() - job.createdAt)),
    shorten(message === '' ? reason : `${reason}: ${message}`, 60),
  ]
}

/** The progress of a bulk operation, as returned by the dashboard API. */
interface OperationStatus {
  readonly id: string
  readonly state: 'waiting' | 'running' | 'done' | 'stopped' | 'failed'
  readonly done: number
  readonly skipped: number
  readonly failed: number
  readonly total: number | null
  readonly message: string | null
}

interface ReplaySummary {
  readonly operation: string
  readonly replayed: number
  /** Jobs that were already replayed, or that changed in the meantime. */
  readonly skipped: number
  readonly failed: number
}

/**
 * Replays all dead letters that match a filter. It uses the dashboard's bulk operation API, so another process can
 * continue the operation if this one exits, and repeating the command never replays a job twice.
 */
async function replayAll(
  { bar }: CommandContext,
  store: Holdfast,
  { metadata: meta, since, until, ...filter }: ListOptions,
  options: { readonly overMs: number; readonly children: boolean },
): Promise<ReplaySummary> {
  const callApi = apiClient(store)
  const { nowMs } = await callApi<{ nowMs: number }>('session')
  const times = { since: since && toEpochMs(since), until: until && toEpochMs(until) }
  const operation = {
    action: 'replay',
    filter: { ...filter, ...times, states: ['dlq'], ...(meta && { meta }) },
    ...options,
  }
  // Add 1 ms to include jobs that were dead-lettered in the current millisecond.
  let status = await callApi<OperationStatus>('operations', { ...operation, asOf: nowMs + 1, requestId: randomUUID() })
  while (status.state === 'waiting' || status.state === 'running') {
    bar.update({ done: status.done + status.skipped + status.failed, total: status.total, note: 'dead letters' })
    await pause(POLL_MS)
    status = await callApi<OperationStatus>(`operations/${encodeURIComponent(status.id)}`)
  }
  bar.clear()
  if (status.state !== 'done')
    throw new HoldfastError(
      'INVALID_STATE',
      `${status.message ?? 'the operation was stopped'}; ${status.done} jobs were replayed, and running the command again skips them`,
    )
  return { operation: status.id, replayed: status.done, skipped: status.skipped, failed: status.failed }
}

const toEpochMs = (instant: NonNullable<ListOptions['since']>): number =>
  typeof instant === 'string' ? Date.parse(instant) : Number(instant)

function apiClient(store: Holdfast) {
  const name = userName()
  const handler = store.dashboard({ authorize: () => ({ can: 'all', ...(name !== undefined && { name }) }) })
  return async <T>(path: string, body?: object): Promise<T> => {
    const headers = { 'content-type': 'application/json', 'x-holdfast': '1', origin: ORIGIN }
    const request = body === undefined ? {} : { method: 'POST', headers, body: JSON.stringify(body) }
    const response = await handler(new Request(`${ORIGIN}/api/${path}`, request))
    const json: unknown = await response.json()
    if (response.ok) return json as T
    const { code, message, details } = (json as { readonly error: HoldfastError }).error
    throw new HoldfastError(code, message, { details })
  }
}
