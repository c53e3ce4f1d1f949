/** Commands that read one job: `job`, `steps`, `logs`, `explain`. */

import { jsonable, toJson } from '../../core/values/json-value.ts'
import {
  type AttemptRecord,
  EncryptedValue,
  type Holdfast,
  HoldfastError,
  type JobDetail,
  type LogLine,
} from '../../index.ts'
import { type Command, type CommandContext, withJob } from '../command.ts'
import { defined, numberFlag, textFlag } from '../input/arguments.ts'
import { datePaths } from '../input/json.ts'
import { showExplanation, stateCell } from '../output/explanation.ts'
import { loadTree, showTree } from '../output/job-tree.ts'
import { cannotSave, jsonOrSize, saveValue } from '../output/large-value.ts'
import type { Cell } from '../output/output.ts'
import { loadSteps, showSteps } from '../output/step-table.ts'
import { shellWord, shorten } from '../output/text.ts'

const VALUE_CHARS = 2_000
/** How many of the most recent steps `job` shows. */
const STEPS_SHOWN = 30

/** Throws the same error as the library's methods that do not return null for a missing job. */
function notFound({ namespace }: Holdfast, id: string): never {
  const problem = `no job has the id ${JSON.stringify(shorten(id, 80))} in the namespace ${namespace}`
  throw new HoldfastError('JOB_NOT_FOUND', problem, { details: { jobId: id } })
}

const requireJob = async (store: Holdfast, id: string): Promise<JobDetail> =>
  (await store.get(id)) ?? notFound(store, id)

async function loadJob(store: Holdfast, id: string) {
  const job = await requireJob(store, id)
  return { job, steps: await loadSteps(store, job) }
}

export const jobCommand: Command = {
  name: 'job',
  usage: 'job ID [--graph]',
  summary: 'show one job with its input, output, attempts and steps',
  options: {
    graph: { type: 'boolean', meaning: "show the job's caller, parents, sub-jobs and children as a tree" },
    'save-input': { type: 'string', meaning: 'write the input to a new file: bytes as they are, other values as JSON' },
    'save-output': { type: 'string', meaning: 'write the output to a new file' },
  },
  wordFlag: 'id',
  async run(context) {
    if (context.flags.graph === true) return showGraph(context)
    const { job, history, steps } = await withJob(context, async (store, id) => ({
      ...(await loadJob(store, id)),
      history: await store.attempts(id),
    }))
    await saveValues(context, job)
    const dates = datePaths(jsonable(job))
    const record = { ...job, history, ...steps, ...(dates.length === 0 ? {} : { dates }) }
    context.output.result(record, () => {
      showJob(context, job, history)
      if (steps === null) return
      context.output.line()
      showSteps(context.output, job, steps, STEPS_SHOWN)
    })
  },
}

async function saveValues({ flags }: CommandContext, job: JobDetail): Promise<void> {
  for (const part of ['input', 'output'] as const) {
    const [flag, path, value] = [`--save-${part}`, textFlag(flags, `save-${part}`), job[part]]
    if (path === undefined) continue
    if (part === 'output' && !job.hasOutput) throw cannotSave(flag, 'the job has no stored output')
    if (value instanceof EncryptedValue) throw cannotSave(flag, `the ${part} cannot be read: ${value.reason}`)
    await saveValue(value, path, flag)
  }
}

async function showGraph(context: CommandContext): Promise<void> {
  const tree = await withJob(context, async (store, id) => loadTree(store, await requireJob(store, id)))
  context.output.result(tree, () => showTree(context.output, tree))
}

export const instantCell = (ms: number | null): string => (ms === null ? '-' : new Date(ms).toISOString())
export const valueCell = (value: unknown, advice?: string): Cell => shorten(jsonOrSize(value, advice), VALUE_CHARS)

const DEDUPLICATION_LABELS = { unique: 'unique key', throttle: 'unique-for key', debounce: 'debounce key' } as const

function messageField({ message, timer, task }: NonNullable<JobDetail['entity']>, isMessage: boolean): [string, Cell] {
  if (task !== undefined) return isMessage ? ['message', `${message}, from the task ${task.name}`] : ['task', task.name]
  return ['message', timer === undefined ? message : `${message}, from the timer ${timer.name}`]
}

function entityFields({ entity, queue, type, sequence }: JobDetail): readonly (readonly [string, Cell])[] {
  if (entity === undefined) return []
  const endOfFlags = [type, entity.key].some((word) => word.startsWith('-')) ? ' --' : ''
  return [
    messageField(entity, sequence !== undefined),
    ['entity', `holdfast entity show --queue=${queue}${endOfFlags} ${type} ${shellWord(entity.key)}`],
  ]
}

function showJob({ output }: CommandContext, job: JobDetail, attempts: readonly AttemptRecord[]): void {
  const omitted = attempts.reduce((sum, { omittedBefore = 0 }) => sum + omittedBefore, 0)
  output.fields([
    ['job', { text: job.id, style: 'id' }],
    ['type', job.type],
    ['queue', job.queue],
    ...(job.partition === null ? [] : [['partition', String(job.partition)] as const]),
    ...(job.sequence === undefined ? [] : [['sequence', job.sequence] as const]),
    ...entityFields(job),
    ['state', stateCell(job.state)],
    ['attempts', `${job.attempts} of ${job.maxAttempts}${omitted === 0 ? '' : `, ${omitted} no longer retained`}`],
    ['priority', String(job.priority)],
    ['created', instantCell(job.createdAt)],
    ['due', instantCell(job.runAt)],
    ['deadline', instantCell(job.deadlineAt)],
    ['started', instantCell(job.startedAt)],
    ['finished', instantCell(job.finishedAt)],
    ['worker', job.workerId ?? '-'],
    ['key', job.idempotencyKey ?? '-'],
    ...(job.deduplication === undefined
      ? []
      : [[DEDUPLICATION_LABELS[job.deduplication.kind], job.deduplication.key] as const]),
    ...(job.followUpOf === undefined ? [] : [['follow-up of', job.followUpOf] as const]),
    ...(job.invokedBy === undefined ? [] : [['invoked by', job.invokedBy] as const]),
    ['trace', job.traceId ?? '-'],
    ['replay of', job.replayOf ?? '-'],
    ...(job.hookOf === undefined ? [] : [[`${job.hookOf.hook} hook of`, job.hookOf.id] as const]),
    ['metadata', job.metadata === null ? '-' : valueCell(job.metadata)],
    ['progress', job.progress === null ? '-' : valueCell(job.progress)],
    ['dead letter', job.dlqCode ?? '-'],
    ['last error', job.lastFailure === null ? '-' : `${job.lastFailure.code}: ${job.lastFailure.message}`],
    ['input', valueCell(job.input, 'download it with --save-input FILE')],
    ['output', job.hasOutput ? valueCell(job.output, 'download it with --save-output FILE') : '-'],
  ])
}

export const stepsCommand: Command = {
  name: 'steps',
  usage: 'steps ID',
  summary: 'show all steps of a job, and what it is waiting for',
  wordFlag: 'id',
  async run(context) {
    const { output } = context
    const { job, steps } = await withJob(context, loadJob)
    if (steps === null) output.result({ steps: [], waits: [], running: [], unawaited: [] }, 'No steps.')
    else output.result(steps, () => showSteps(output, job, steps))
  },
}

export const logsCommand: Command = {
  name: 'logs',
  usage: 'logs ID [--after CURSOR] [--limit N]',
  summary: 'show the lines that a job logged with ctx.log',
  options: {
    after: { type: 'string', meaning: 'start after the line with this cursor' },
    limit: { type: 'string', meaning: 'maximum number of lines; default 100' },
  },
  wordFlag: 'id',
  async run(context) {
    const { flags, output } = context
    const options = defined({ after: textFlag(flags, 'after'), limit: numberFlag(flags, 'limit') })
    const lines = await withJob(context, async (store, id) => {
      const logLines = await store.logs(id, options)
      if (logLines.length === 0) await requireJob(store, id)
      return logLines
    })
    output.result({ lines }, () => {
      if (lines.length === 0) output.line('No logs.')
      for (const line of lines) showLine(context, line)
    })
  },
}

function showLine({ output }: CommandContext, { at, level, attempt, msg, fields, truncated }: LogLine): void {
  const hasFields = Object.keys(fields).length > 0
  const text = [msg, hasFields ? toJson(fields) : '', truncated ? '(truncated)' : '']
    .filter((part) => part !== '')
    .join(' ')
  output.line({ text: `${new Date(at).toISOString()} `, style: 'dim' }, `${level} `, `#${attempt} `, text)
}

export const explainCommand: Command = {
  name: 'explain',
  usage: 'explain ID',
  summary: 'explain what happened to a job, why, and what happens next',
  wordFlag: 'id',
  async run(context) {
    const explanation = await withJob(context, async (store, id) => (await store.explain(id)) ?? notFound(store, id))
    context.output.result(explanation, () => showExplanation(context.output, explanation))
  },
}
