/** Commands that list jobs: `jobs`, and `dlq` for dead letters. */

import { type ListedJob, limitAdmin } from '../../client/limits/limit-admin.ts'
import type { Holdfast, JobPage, JobState, ListOptions } from '../../index.ts'
import type { InputMatches } from '../../observe/inputs/input-scan.ts'
import { parseInputSearch } from '../../observe/inputs/input-text.ts'
import { type Command, type CommandContext, withStore } from '../command.ts'
import {
  defined,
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
import { shorten, showNumber, showSpan } from '../output/text.ts'
import { REPLAY_FLAGS, replayDeadLetters } from './bulk-replay.ts'
import { INPUT_FLAGS, type PreviewedJob, searchInputs, withPreviews } from './job-inputs.ts'

const CONDITION_FLAGS = {
  queue: { type: 'string', meaning: 'only jobs of this queue' },
  partition: { type: 'string', meaning: 'only jobs in this partition of the topic that --queue names' },
  type: { type: 'string', meaning: 'only jobs of this type' },
  'concurrency-key': { type: 'string', meaning: 'only jobs with this concurrency key, such as those of one tenant' },
  key: { type: 'string', meaning: 'only jobs with this idempotency, unique, debounce or concurrency key' },
  sequence: { type: 'string', meaning: 'only jobs with this sequence key; NAME/KEY for the messages of an entity' },
  worker: { type: 'string', meaning: 'only jobs whose current or last attempt is on this worker' },
  meta: { type: 'string', multiple: true, meaning: 'only jobs whose metadata has this value: tenant=42' },
  since: { type: 'string', meaning: 'only jobs enqueued since this time: a timestamp, or 2h for two hours ago' },
  until: { type: 'string', meaning: 'only jobs enqueued before this time' },
} as const
const PAGE_FLAGS = {
  order: { type: 'string', meaning: 'which jobs come first: newest or oldest; default newest' },
  limit: { type: 'string', meaning: 'maximum number of jobs; default 100' },
  cursor: { type: 'string', meaning: 'cursor from the previous page' },
} as const
/** The flags of the commands that select jobs in any state. */
export const SELECTION_FLAGS = {
  state: { type: 'string', multiple: true, meaning: 'only jobs in these states: queued, running, dlq, …' },
  'waiting-for': { type: 'string', meaning: 'only jobs that wait for this: approval, signal, sub_job, …' },
  label: { type: 'string', meaning: 'only jobs whose label contains this text' },
  ...CONDITION_FLAGS,
} as const
const FILTER_USAGE =
  '[--queue NAME] [--partition P] [--type TYPE] [--concurrency-key KEY] [--key KEY] [--sequence KEY] [--worker ID] [--meta NAME=VALUE] [--since 2h] [--until 1h] [--input TEXT] [--preview] [--order oldest] [--limit N] [--cursor CURSOR]'
/** Time limit for one page. If a filter matches few jobs, the command returns early with a cursor. */
const PAGE_TIMEOUT = '10s' as const

export const jobsCommand: Command = {
  name: 'jobs',
  usage: `jobs [--state STATE[,STATE]] [--waiting-for KIND] [--label TEXT] ${FILTER_USAGE}`,
  summary: 'list jobs',
  options: {
    ...SELECTION_FLAGS,
    ...INPUT_FLAGS,
    ...PAGE_FLAGS,
  },
  run: (context) => listJobs(context, statesFlag(context.flags, 'state')),
}

export const dlqCommand: Command = {
  name: 'dlq',
  usage: `dlq ${FILTER_USAGE} [--open] [--replayed] [--replay [--resume | --restart] [--after-hook WHAT] [--new-keys] [--dry-run] [--over 10m] [--children]]`,
  summary: 'list dead letters, open ones first',
  options: {
    ...CONDITION_FLAGS,
    ...INPUT_FLAGS,
    ...PAGE_FLAGS,
    open: { type: 'boolean', meaning: 'list only the dead letters that were neither replayed nor cancelled' },
    replayed: { type: 'boolean', meaning: 'list only the dead letters that were replayed or cancelled' },
    replay: {
      type: 'boolean',
      meaning: 'replay the matching open dead letters; see also redrive',
    },
    ...REPLAY_FLAGS,
  },
  async run(context) {
    const { open, replayed, replay, json } = context.flags
    if ([open, replayed, replay].filter(Boolean).length > 1)
      throw new UsageError('pass only one of --open, --replayed and --replay')
    for (const name of Object.keys(INPUT_FLAGS))
      if (replay === true && context.flags[name] !== undefined)
        throw new UsageError(`--${name} cannot be used with --replay; list the jobs first, and replay them by ID`)
    if (replay === true) return replayDeadLetters(context, parseFilter(context.flags))
    for (const name of Object.keys(REPLAY_FLAGS))
      if (context.flags[name] !== undefined) throw new UsageError(`--${name} requires --replay`)
    await listJobs(context, ['dlq'], (store, options) => {
      if (open || replayed) return store.list({ ...options, replayed: replayed === true })
      // Programs that read the JSON rely on the enqueue order.
      return json ? store.list(options) : listOpenFirst(store, options)
    })
    return 0
  },
}

async function listJobs(
  context: CommandContext,
  state: readonly JobState[] | undefined,
  list = (store: Holdfast, options: ListOptions): Promise<JobPage> => store.list(options),
): Promise<void> {
  const { flags } = context
  const filter = parseFilter(flags)
  const { queue } = filter
  const options: ListOptions = defined({
    ...filter,
    state,
    within: PAGE_TIMEOUT,
    order: textFlag(flags, 'order') as ListOptions['order'],
    limit: numberFlag(flags, 'limit'),
    cursor: textFlag(flags, 'cursor'),
  })
  const search = textFlag(flags, 'input')
  const find = search === undefined ? null : parseInputSearch(search, '--input')
  const readPage = async (store: Holdfast): Promise<JobPage> => {
    if (find !== null) return searchInputs(context, store, { find, options, list })
    const page = await list(store, options)
    return flags.preview === true ? withPreviews(store, page) : page
  }
  return withStore(context, async (store) => {
    const page = await readPage(store)
    if (page.jobs.length === 0 && page.cursor === null && queue !== undefined) await findQueue(context, store, queue)
    showPage(context, { ...page, jobs: await limitAdmin(store).withWaits(page.jobs) })
  })
}

const DEFAULT_LIMIT = 100
const REPLAYED_CURSOR = 'replayed-'

/** Lists the open dead letters, and then the replayed ones. The cursor says which of the two lists it continues. */
async function listOpenFirst(store: Holdfast, options: ListOptions): Promise<JobPage> {
  const { cursor, limit = DEFAULT_LIMIT } = options
  const position = cursor?.startsWith(REPLAYED_CURSOR) ? cursor.slice(REPLAYED_CURSOR.length) : null
  const open = position === null ? await store.list({ ...options, replayed: false }) : { jobs: [], cursor: null }
  if (open.cursor !== null) return open
  const room = limit - open.jobs.length
  const page = await store.list({ ...options, replayed: true, cursor: position || null, limit: room || 1 })
  if (room === 0) return { ...open, cursor: page.jobs.length === 0 && page.cursor === null ? null : REPLAYED_CURSOR }
  return { ...page, jobs: [...open.jobs, ...page.jobs], cursor: page.cursor && REPLAYED_CURSOR + page.cursor }
}

export const parseFilter = (flags: FlagValues): ListOptions =>
  defined({
    queue: queueFlag(flags),
    waitingFor: textFlag(flags, 'waiting-for') as ListOptions['waitingFor'],
    label: textFlag(flags, 'label'),
    partition: numberFlag(flags, 'partition'),
    type: textFlag(flags, 'type'),
    concurrencyKey: textFlag(flags, 'concurrency-key'),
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

function showPage({ output }: CommandContext, page: JobPage & Partial<InputMatches>): void {
  const { jobs, cursor, looked = 0, unsearched = [] } = page
  output.result(page, () => {
    if (jobs.length > 0) showJobTable(output, jobs)
    else if (unsearched.length > 0) output.line('No matches, but some inputs could not be searched.')
    else output.line(cursor === null ? 'No jobs.' : `No matches yet among the ${showNumber(looked)} jobs scanned.`)
    if (cursor !== null) output.line({ text: `More: --cursor ${cursor}`, style: 'dim' })
  })
}

const OPTIONAL_COLUMNS = [
  { head: 'CONCURRENCY KEY', cell: ({ concurrencyKey }: PreviewedJob) => concurrencyKey ?? undefined },
  { head: 'LABEL', cell: ({ label }: PreviewedJob) => label && shorten(label, 60) },
  { head: 'INPUT', cell: ({ preview }: PreviewedJob) => preview },
]

export function showJobTable(output: Output, jobs: readonly PreviewedJob[]): void {
  const heads = ['JOB', 'TYPE', 'STATE', 'ATTEMPTS', 'AGE', 'ERROR']
  const columns = OPTIONAL_COLUMNS.filter(({ cell }) => jobs.some((job) => cell(job) !== undefined))
  output.table(
    [...heads, ...columns.map(({ head }) => head)],
    jobs.map((job) => [...toRow(job), ...columns.map(({ cell }) => cell(job) ?? '')]),
  )
}

function limitCell({ name, isPaused, estimatedStartAt }: NonNullable<ListedJob['limit']>): Cell {
  const start = showSpan(Math.max(0, estimatedStartAt - Date.now()))
  return { text: `scheduled (${isPaused ? 'paused ' : ''}limit ${name}, starts in about ${start})`, style: 'yellow' }
}

function toRow(job: ListedJob): readonly Cell[] {
  // Earlier failures of a completed job are shown by `job` and `explain`, not in the list.
  const failure = job.state === 'completed' ? null : job.lastFailure
  const reason = job.dlqCode ?? failure?.code ?? ''
  const message = failure?.message ?? ''
  const state: Cell = job.replayed
    ? { text: `dlq (${job.cancelled ? 'cancelled' : 'replayed'})`, style: 'dim' }
    : stateCell(job.state)
  return [
    { text: job.id, style: 'id' },
    shorten(job.entity === undefined ? job.type : `${job.type} (${job.entity.message})`, 40),
    job.limit === undefined ? state : limitCell(job.limit),
    `${job.attempts}/${job.maxAttempts}`,
    showSpan(Math.max(0, Date.now() - job.createdAt)),
    shorten(message === '' ? reason : `${reason}: ${message}`, 60),
  ]
}
