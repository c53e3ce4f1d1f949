/** Commands that list jobs: `jobs` and, of the dead letters, `dlq`. */
import type { JobPage, JobRecord, JobState, ListOptions } from '../../index.ts'
import { type Command, type CommandContext, type ExitCode, withStore } from '../command.ts'
import {
  defined,
  durationFlag,
  type FlagValues,
  nameFlag,
  numberFlag,
  pastFlag,
  statesFlag,
  textFlag,
  UsageError,
} from '../input/arguments.ts'
import { findQueue } from '../input/find-queue.ts'
import { stateCell } from '../output/explanation.ts'
import type { Cell } from '../output/output.ts'
import { shorten, showNumber, showSpan } from '../output/text.ts'
import { replayAll } from '../replay-all.ts'

const FLAGS = {
  queue: { type: 'string', meaning: 'only jobs of this queue' },
  type: { type: 'string', meaning: 'only jobs of this type' },
  key: { type: 'string', meaning: 'only jobs with this concurrency or idempotency key' },
  worker: { type: 'string', meaning: 'only jobs that this worker runs, or ran last' },
  meta: { type: 'string', multiple: true, meaning: 'only jobs whose metadata has this value: tenant=42' },
  since: { type: 'string', meaning: 'only jobs enqueued since then: 2h for two hours ago, or an instant' },
  until: { type: 'string', meaning: 'only jobs enqueued before then' },
  limit: { type: 'string', meaning: 'how many; default 100' },
  cursor: { type: 'string', meaning: 'where the page before ended' },
} as const
const USAGE =
  '[--queue NAME] [--type TYPE] [--key KEY] [--worker ID] [--meta NAME=VALUE] [--since 2h] [--until 1h] [--limit N] [--cursor CURSOR]'
/** Where hardly any job is meant, somebody who waits is told how far it looked. */
const WITHIN = '10s' as const

export const jobsCommand: Command = {
  name: 'jobs',
  usage: `jobs [--state STATE[,STATE]] ${USAGE}`,
  summary: 'list jobs, newest first',
  options: {
    state: { type: 'string', multiple: true, meaning: 'only jobs in these states: queued, running, dlq, …' },
    ...FLAGS,
  },
  words: [0, 0],
  async run(context) {
    showPage(context, await readPage(context, statesFlag(context.flags, 'state')))
    return 0
  },
}

export const dlqCommand: Command = {
  name: 'dlq',
  usage: `dlq ${USAGE} [--replay [--over 10m] [--children]]`,
  summary: 'list the dead letters, newest first; --replay makes new jobs of them all',
  options: {
    ...FLAGS,
    replay: { type: 'boolean', meaning: 'replay all that these flags choose, each once however often you do it' },
    over: { type: 'string', meaning: 'with --replay: spread their starts over this time' },
    children: {
      type: 'boolean',
      meaning: 'with --replay: also replay the jobs that were cancelled because these failed',
    },
  },
  words: [0, 0],
  async run(context) {
    if (context.flags.replay === true) return replay(context)
    if (context.flags.over !== undefined) throw new UsageError('--over: only with --replay')
    if (context.flags.children === true) throw new UsageError('--children: only with --replay')
    showPage(context, await readPage(context, ['dlq']))
    return 0
  },
}

async function replay(context: CommandContext): Promise<ExitCode> {
  const { flags, output } = context
  if (flags.limit !== undefined || flags.cursor !== undefined)
    throw new UsageError('--replay takes all that the other flags choose: leave out --limit and --cursor')
  const chosen = chosenBy(flags)
  const result = await withStore(context, async (store) => {
    const { jobs } = await store.list({ ...chosen, state: 'dlq', limit: 1 })
    if (jobs.length === 0 && chosen.queue !== undefined) await findQueue(context, store, chosen.queue)
    return replayAll(context, store, chosen, {
      overMs: durationFlag(flags, 'over') ?? 0,
      children: flags.children === true,
    })
  })
  const { replayed, skipped, failed } = result
  output.result(result, () => {
    const kept = replayed === 0 ? '' : '; the dead letters stay until holdfast purge QUEUE --state dlq'
    output.line(`${showNumber(replayed)} replayed${kept}`)
    if (skipped > 0) output.line(`${showNumber(skipped)} left alone: they were replayed before, or have changed`)
    if (failed > 0) output.line(`${showNumber(failed)} cannot be replayed; holdfast replay ID says why`)
  })
  return failed > 0 ? 1 : 0
}

async function readPage(context: CommandContext, state: readonly JobState[] | undefined): Promise<JobPage> {
  const { flags } = context
  const chosen = chosenBy(flags)
  const { queue } = chosen
  const options: ListOptions = defined({
    ...{ ...chosen, state, within: WITHIN },
    limit: numberFlag(flags, 'limit'),
    cursor: textFlag(flags, 'cursor'),
  })
  return withStore(context, async (store) => {
    const page = await store.list(options)
    if (page.jobs.length === 0 && page.cursor === null && queue !== undefined) await findQueue(context, store, queue)
    return page
  })
}

const chosenBy = (flags: FlagValues): ListOptions =>
  defined({
    queue: nameFlag(flags, 'queue'),
    type: textFlag(flags, 'type'),
    key: textFlag(flags, 'key'),
    worker: textFlag(flags, 'worker'),
    metadata: metadataFlag(textFlag(flags, 'meta')),
    since: pastFlag(flags, 'since'),
    until: pastFlag(flags, 'until'),
  })

/** `tenant=42,plan=pro`; a comma belongs to the value unless another name follows. */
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
    if (jobs.length > 0) output.table(['JOB', 'TYPE', 'STATE', 'ATTEMPTS', 'AGE', 'WHY'], jobs.map(toRow))
    else output.line(cursor === null ? 'No jobs.' : `None so far, among ${showNumber(looked)} that were looked at.`)
    if (cursor !== null) output.line({ text: `More: --cursor ${cursor}`, style: 'dim' })
  })
}

function toRow(job: JobRecord): readonly Cell[] {
  // What a job failed with before it completed is told by `job` and `explain`.
  const failure = job.state === 'completed' ? null : job.lastFailure
  const why = job.dlqCode ?? failure?.code ?? ''
  const message = failure?.message ?? ''
  return [
    { text: job.id, style: 'id' },
    shorten(job.type, 40),
    stateCell(job.state),
    `${job.attempts}/${job.maxAttempts}`,
    showSpan(Math.max(0, Date.now() - job.createdAt)),
    shorten(message === '' ? why : `${why}: ${message}`, 60),
  ]
}
