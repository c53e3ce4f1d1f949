/** `holdfast enqueue TYPE JSON`: stores one job from the command line; `-` reads the input from standard input. */

import { nearest } from '../../core/options/nearest.ts'
import type { EnqueueOptions, Holdfast } from '../../index.ts'
import { type Command, withStore } from '../command.ts'
import {
  defined,
  durationFlag,
  type FlagValues,
  instantFlag,
  listFlag,
  missing,
  nameFlag,
  numberFlag,
  textFlag,
  UsageError,
} from '../input/arguments.ts'
import { findJob } from '../input/find-job.ts'
import { warnOfTwin } from '../input/find-queue.ts'
import { inputFor, readJson } from '../input/job-input.ts'
import { parseJson } from '../input/json.ts'

export const enqueueCommand: Command = {
  name: 'enqueue',
  usage:
    'enqueue TYPE JSON [--queue NAME | --topic NAME --key KEY] [--delay 30s] … (JSON - reads standard input, @FILE a file)',
  summary: 'store one job',
  options: {
    input: { type: 'string', meaning: 'the input as JSON, in place of the second word' },
    queue: { type: 'string', meaning: 'the queue to wait in; default `default`' },
    topic: { type: 'string', meaning: 'the topic in whose order it runs, in place of a queue; needs --key' },
    priority: { type: 'string', meaning: 'higher runs first; default 0' },
    delay: { type: 'string', meaning: 'not before this span has passed: 30s, 2h' },
    'run-at': { type: 'string', meaning: 'not before this instant, or span from now' },
    deadline: {
      type: 'string',
      meaning: 'never started, and stopped if it runs, after this instant, or span from now',
    },
    timeout: { type: 'string', meaning: 'how long one attempt may run; default: no limit' },
    'max-attempts': { type: 'string', meaning: 'how often it may run, the first time included; default 7' },
    key: {
      type: 'string',
      meaning: 'with --topic: jobs of one key run in order; else the same as --idempotency-key',
    },
    'idempotency-key': { type: 'string', meaning: 'while a job with it is kept in the queue no other is made' },
    'concurrency-key': {
      type: 'string',
      meaning: 'such as a tenant, of which the queue may run only some jobs at once',
    },
    after: { type: 'string', meaning: 'start it when this job has ended well; several ids with commas' },
    'on-parent-failure': {
      type: 'string',
      meaning: 'with --after, when one of those fails: cancel (default), run all the same, or wait for its replay',
    },
    metadata: { type: 'string', meaning: 'a small JSON object for your own use' },
    'trace-id': { type: 'string', meaning: 'an id of your own that its log lines carry' },
  },
  words: [1, 2],
  async run(context) {
    const { words, flags, output } = context
    const [type = '', word] = words
    const flag = textFlag(flags, 'input')
    const json = word ?? flag
    if (json === undefined) throw missing(enqueueCommand)
    if (word !== undefined && flag !== undefined) throw new UsageError('give the input once, as a word or as --input')
    const given = await readJson(context, json, 'JSON')
    const options = toOptions(flags)
    const add = async (store: Holdfast) => {
      await warnOfTwin(context, store, options.queue)
      const after = await Promise.all((listFlag(flags, 'after') ?? []).map((id) => findJob(store, id)))
      const held = after.length === 0 ? options : { ...options, after }
      const job = await store.enqueue(type, await inputFor(context, store, type, given), held)
      const advice = job.deduplicated ? null : await whoTakes(store, type, options.topic ?? options.queue ?? 'default')
      if (advice !== null) context.warn(advice)
      return job
    }
    const { id, deduplicated, state } = await withStore(context, add, { mayCreate: options.topic === undefined })
    output.result({ id, deduplicated, state }, () => {
      output.line({ text: id, style: 'id' }, deduplicated ? '  was there already under this key' : '')
    })
    return 0
  },
}

/** What to say when live workers leave the job alone; null: nothing. That they cannot be asked does not matter here. */
async function whoTakes(store: Holdfast, type: string, queue: string): Promise<string | null> {
  const workers = await store.workers().catch(() => [])
  const live = workers.filter(({ isAlive, isStopping }) => isAlive && !isStopping)
  // What a worker does not list it may have.
  const able = live.filter(({ types, moreTypes }) => types.includes(type) || moreTypes > 0)
  if (live.length === 0 || able.some(({ queues, moreQueues }) => queues.includes(queue) || moreQueues > 0)) return null
  if (able.length > 0) {
    const queues = [...new Set(able.flatMap((worker) => worker.queues))].join(', ')
    return `it waits: no live worker takes ${type} from the queue ${queue}, but from ${queues}; cancel it and add --queue`
  }
  const near = nearest(
    type,
    live.flatMap(({ types }) => types),
  )
  return `it waits: no live worker has a handler for ${type}${near === null ? '' : `; did you mean ${near}?`}`
}

function toOptions(flags: FlagValues): EnqueueOptions {
  return defined({
    ...keysOf(flags),
    queue: nameFlag(flags, 'queue'),
    priority: numberFlag(flags, 'priority'),
    delay: durationFlag(flags, 'delay'),
    runAt: instantFlag(flags, 'run-at'),
    deadline: instantFlag(flags, 'deadline'),
    timeout: durationFlag(flags, 'timeout'),
    maxAttempts: numberFlag(flags, 'max-attempts'),
    concurrencyKey: textFlag(flags, 'concurrency-key'),
    // Checked by the library, which names what there is.
    onParentFailure: nameFlag(flags, 'on-parent-failure') as EnqueueOptions['onParentFailure'],
    metadata: toMetadata(textFlag(flags, 'metadata')),
    traceId: textFlag(flags, 'trace-id'),
  })
}

/** `--key` is what orders a job of a topic; without a topic it is the idempotency key. */
function keysOf(flags: FlagValues) {
  const [topic, key, idempotencyKey] = [
    nameFlag(flags, 'topic'),
    textFlag(flags, 'key'),
    textFlag(flags, 'idempotency-key'),
  ]
  const isOrdered = topic !== undefined || idempotencyKey !== undefined
  return isOrdered ? { topic, key, idempotencyKey } : { idempotencyKey: key }
}

function toMetadata(text: string | undefined): Readonly<Record<string, unknown>> | undefined {
  if (text === undefined) return undefined
  const value = parseJson(text, '--metadata', (digits) => {
    throw new UsageError(`--metadata: a number would round ${digits}; give it as text, in quotes`)
  })
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Record<string, unknown>
  throw new UsageError('--metadata: expected a JSON object')
}
