/** `holdfast enqueue TYPE JSON` enqueues one job, and `holdfast enqueue TYPE --jsonl FILE` one for each line. */

import { plainValues } from '../../client/codec/plain-value-guard.ts'
import { mayRun } from '../../core/worker-handlers.ts'
import type { EnqueueOptions, Holdfast, JobHandle } from '../../index.ts'
import { type Command, type CommandContext, withStore } from '../command.ts'
import {
  defined,
  durationFlag,
  type FlagValues,
  instantFlag,
  listFlag,
  missingArgument,
  nameFlag,
  numberFlag,
  queueFlag,
  requireFlag,
  textFlag,
  UsageError,
} from '../input/arguments.ts'
import { findJob } from '../input/find-job.ts'
import { warnOfCaseTypo } from '../input/find-queue.ts'
import { inputFor, readJson, readJsonLines, requireUtf8Arguments } from '../input/job-input.ts'
import { parseJson } from '../input/json.ts'
import { didYouMean } from '../input/suggestions.ts'
import { showNumber } from '../output/text.ts'
import { enqueueLines, refuseSharedKey } from './enqueue-lines.ts'

export const enqueueCommand: Command = {
  name: 'enqueue',
  usage:
    'enqueue TYPE JSON [--queue NAME | --topic NAME --key KEY] [--delay 30s] … (JSON - reads standard input, @FILE a file)',
  summary: 'enqueue one job, or with --jsonl one for each line of a file',
  options: {
    input: { type: 'string', meaning: 'the input as JSON, instead of the second argument' },
    jsonl: {
      type: 'string',
      meaning: 'instead of JSON: a JSON Lines file with one input per line; - reads standard input',
    },
    queue: { type: 'string', meaning: 'queue for the job; default `default`' },
    topic: { type: 'string', meaning: 'ordered topic to use instead of a queue; requires --key' },
    priority: { type: 'string', meaning: 'higher runs first; default 0' },
    delay: { type: 'string', meaning: 'wait this long before the first attempt: 30s, 2h' },
    'run-at': { type: 'string', meaning: 'earliest start, as a timestamp or a duration from now' },
    deadline: {
      type: 'string',
      meaning: 'do not start or continue the job after this timestamp, or duration from now',
    },
    timeout: { type: 'string', meaning: 'time limit for each attempt; default: no limit' },
    'max-attempts': { type: 'string', meaning: 'maximum number of attempts, including the first; default 7' },
    key: {
      type: 'string',
      meaning: 'with --topic, jobs with the same key run in order; otherwise an alias of --idempotency-key',
    },
    'idempotency-key': {
      type: 'string',
      meaning: 'skip the enqueue if the queue still has a job with this key; with --jsonl, each line gets its own key',
    },
    unique: { type: 'string', meaning: 'skip the enqueue if an unfinished job of this type has this key' },
    'unique-for': { type: 'string', meaning: 'with --unique, hold the key for this long instead: 1h' },
    debounce: {
      type: 'string',
      meaning: 'replace the unstarted job with this key, and postpone it unless it is due; requires --debounce-wait',
    },
    'debounce-wait': { type: 'string', meaning: 'start this long after the latest enqueue: 5s' },
    'debounce-max-wait': { type: 'string', meaning: 'start at most this long after the first enqueue: 1m' },
    'concurrency-key': {
      type: 'string',
      meaning: 'key for the fairness and per-key limits of the queue, such as a tenant',
    },
    sequence: { type: 'string', meaning: 'jobs with the same queue and sequence key run one at a time, in order' },
    after: { type: 'string', meaning: 'start after these jobs have completed; separate IDs with commas' },
    'on-parent-failure': {
      type: 'string',
      meaning: 'with --after, what to do if a parent fails: cancel (default), run, or wait for its replay',
    },
    metadata: { type: 'string', meaning: 'a small JSON object for your own use' },
    'trace-id': { type: 'string', meaning: "your own correlation ID, added to the job's log lines" },
  },
  words: [1, 2],
  async run(context) {
    const { words, flags, output } = context
    const [type = '', inputArgument] = words
    const inputFlag = textFlag(flags, 'input')
    const json = inputArgument ?? inputFlag
    const file = textFlag(flags, 'jsonl')
    if (file !== undefined && json !== undefined) throw new UsageError('pass either one input or --jsonl, not both')
    if (file !== undefined) return enqueueFile(context, type, file)
    if (json === undefined) throw missingArgument(enqueueCommand)
    if (inputArgument !== undefined && inputFlag !== undefined)
      throw new UsageError('pass the input either as an argument or with --input, not both')
    requireUtf8Arguments(context)
    const rawValue = await readJson(context, json, 'JSON', '; for one job per line (JSON Lines), use --jsonl')
    const options = toOptions(flags)
    const enqueueJob = async (store: Holdfast) => {
      const withParents = await resolveOptions(context, store, type, options)
      const job = await store.enqueue(type, await inputFor(context, store, type, rawValue), withParents)
      const warning = job.deduplicated ? null : await noWorkerWarning(store, type, queueOf(options))
      if (warning !== null) context.warn(warning)
      return job
    }
    const { id, deduplicated, state } = await withStore(context, enqueueJob, { mayCreate: options.topic === undefined })
    output.result({ id, deduplicated, state }, () => {
      output.line({ text: id, style: 'id' }, deduplicated ? `  ${duplicateText(options)}` : '')
    })
  },
}

async function enqueueFile(context: CommandContext, type: string, file: string): Promise<void> {
  requireUtf8Arguments(context)
  const options = toOptions(context.flags)
  refuseSharedKey(context.flags)
  const lines = await readJsonLines(context, file)
  const enqueueAll = async (store: Holdfast): Promise<readonly JobHandle[]> => {
    const jobs = await enqueueLines(context, store, {
      type,
      lines,
      options: await resolveOptions(context, store, type, options),
    })
    const warning = await noWorkerWarning(store, type, queueOf(options))
    if (warning !== null && jobs.some(({ deduplicated }) => !deduplicated)) context.warn(warning)
    return jobs
  }
  const jobs = await withStore(context, enqueueAll, { mayCreate: options.topic === undefined })
  const skipped = jobs.filter(({ deduplicated }) => deduplicated).length
  const enqueued = jobs.length - skipped
  const hasKey = options.idempotencyKey !== undefined
  context.output.result(
    { enqueued, ...(hasKey && { skipped }), ids: jobs.map(({ id }) => id) },
    `${showNumber(enqueued)} enqueued${hasKey ? `, ${showNumber(skipped)} skipped as already enqueued` : ''}`,
  )
}

const queueOf = ({ topic, queue }: EnqueueOptions): string => topic ?? queue ?? 'default'

/** Checks the queue's name and the codec, and adds the parents, whose IDs may be abbreviated. */
async function resolveOptions(
  context: CommandContext,
  store: Holdfast,
  type: string,
  options: EnqueueOptions,
): Promise<EnqueueOptions> {
  await warnOfCaseTypo(context, store, options.queue)
  await plainValues(store).checkNewJob({ queue: queueOf(options), type })
  const after = await Promise.all((listFlag(context.flags, 'after') ?? []).map((id) => findJob(store, id)))
  return after.length === 0 ? options : { ...options, after }
}

function duplicateText({ unique, debounce }: EnqueueOptions): string {
  if (debounce !== undefined) return 'already exists with this debounce key; its input was replaced'
  return `already exists with this ${unique === undefined ? 'idempotency' : 'unique'} key`
}

/**
 * Returns a warning if there are live workers but none of them can run the job, and null otherwise. A failure to list
 * the workers is ignored.
 */
async function noWorkerWarning(store: Holdfast, type: string, queue: string): Promise<string | null> {
  const workers = await store.workers().catch(() => [])
  const live = workers.filter(({ isAlive, isStopping }) => isAlive && !isStopping)
  // A worker whose type list is truncated may have the handler.
  const workersWithHandler = live.filter(({ types, moreTypes }) => types.includes(type) || moreTypes > 0)
  if (live.length === 0 || live.some((worker) => mayRun(worker, { queue, type }))) return null
  const served = workersWithHandler.flatMap((worker) =>
    worker.queues.filter((each) => mayRun(worker, { queue: each, type })),
  )
  if (served.length > 0) {
    const queues = [...new Set(served)].join(', ')
    return `no live worker handles ${type} in queue ${queue}, only in ${queues}; cancel the job and enqueue it with --queue`
  }
  const handledTypes = live.flatMap(({ types }) => types)
  return `the job will wait: no live worker has a handler for ${type}${didYouMean(type, handledTypes)}`
}

function toOptions(flags: FlagValues): EnqueueOptions {
  return defined({
    ...keyOptions(flags),
    unique: toUnique(flags),
    debounce: toDebounce(flags),
    queue: queueFlag(flags),
    priority: numberFlag(flags, 'priority'),
    delay: durationFlag(flags, 'delay'),
    runAt: instantFlag(flags, 'run-at'),
    deadline: instantFlag(flags, 'deadline'),
    timeout: durationFlag(flags, 'timeout'),
    maxAttempts: numberFlag(flags, 'max-attempts'),
    concurrencyKey: textFlag(flags, 'concurrency-key'),
    sequence: textFlag(flags, 'sequence'),
    // The library validates the value and lists the valid ones in its error.
    onParentFailure: nameFlag(flags, 'on-parent-failure') as EnqueueOptions['onParentFailure'],
    metadata: toMetadata(textFlag(flags, 'metadata')),
    traceId: textFlag(flags, 'trace-id'),
  })
}

/** With a topic, `--key` is the ordering key. Without one, it is the idempotency key. */
function keyOptions(flags: FlagValues) {
  const topic = nameFlag(flags, 'topic')
  const key = textFlag(flags, 'key')
  const idempotencyKey = textFlag(flags, 'idempotency-key')
  const isOrdered = topic !== undefined || idempotencyKey !== undefined
  return isOrdered ? { topic, key, idempotencyKey } : { idempotencyKey: key }
}

function toUnique(flags: FlagValues): EnqueueOptions['unique'] {
  requireFlag(flags, 'unique', ['unique-for'])
  const key = textFlag(flags, 'unique')
  return key === undefined ? undefined : { key, ...defined({ for: durationFlag(flags, 'unique-for') }) }
}

function toDebounce(flags: FlagValues): EnqueueOptions['debounce'] {
  requireFlag(flags, 'debounce', ['debounce-wait', 'debounce-max-wait'])
  requireFlag(flags, 'debounce-wait', ['debounce'])
  const [key, wait] = [textFlag(flags, 'debounce'), durationFlag(flags, 'debounce-wait')]
  if (key === undefined || wait === undefined) return undefined
  if (flags.unique !== undefined) throw new UsageError('pass either --unique or --debounce, not both')
  return { key, wait, ...defined({ maxWait: durationFlag(flags, 'debounce-max-wait') }) }
}

function toMetadata(text: string | undefined): Readonly<Record<string, unknown>> | undefined {
  if (text === undefined) return undefined
  const value = parseJson(text, '--metadata', (digits) => {
    throw new UsageError(`--metadata: ${digits} is too large for a number; pass it as a quoted string`)
  })
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Record<string, unknown>
  throw new UsageError('--metadata: expected a JSON object')
}
