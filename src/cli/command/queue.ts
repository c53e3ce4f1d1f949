/** Commands about queues: `queues`, `stats`, `pause`, `resume`. */
import {
  type Holdfast,
  isHoldfastError,
  JOB_STATES,
  type KeyListOptions,
  type QueuePolicy,
  type QueueStats,
} from '../../index.ts'
import { type Command, type CommandContext, userName, withStore } from '../command.ts'
import { defined, durationFlag, nameFlag, textFlag } from '../input/arguments.ts'
import { findQueue } from '../input/find-queue.ts'
import { stateCell } from '../output/explanation.ts'
import type { Cell, Output } from '../output/output.ts'
import { limitsLine, pauseText, showPolicy } from '../output/policy.ts'
import { shorten, showExactSpan, showNumber, showSpan } from '../output/text.ts'

const PAUSE_CHARS = 80
const KEY_PAGE = { limit: 500 }

export const queuesCommand: Command = {
  name: 'queues',
  usage: 'queues',
  summary: 'list queues with the number of jobs in each state',
  async run(context) {
    const [queues, policies] = await withStore(context, (store) => Promise.all([store.queues(), store.policies()]))
    context.output.result({ queues, policies }, () => showQueues(context.output, queues, policies))
  },
}

/** Internal queues, such as the one that `doctor` uses, are listed only while they contain jobs. */
const isListed = ({ queue, counts }: QueueStats): boolean =>
  !queue.startsWith('holdfast.') || JOB_STATES.some((state) => counts[state] > 0)

function showQueues(output: Output, allQueues: readonly QueueStats[], policies: readonly QueuePolicy[]): void {
  const queues = allQueues.filter(isListed)
  if (queues.length === 0) {
    output.line('No queues.')
    return
  }
  const states = JOB_STATES.filter((state) => queues.some(({ counts }) => counts[state] > 0))
  const limits = new Map(policies.map((policy) => [policy.queue, limitsLine(policy)]))
  const pauses = new Map(policies.map((policy) => [policy.queue, pauseText(policy)]))
  const isAnyLimited = [...limits.values()].some((line) => line !== '')
  const toRow = ({ queue, paused, counts, oldestReadyMs }: QueueStats): readonly Cell[] => [
    queue,
    paused ? { text: shorten(pauses.get(queue) || 'paused', PAUSE_CHARS), style: 'yellow' } : 'active',
    ...states.map((state) => showNumber(counts[state])),
    oldestReadyMs === null ? '-' : showSpan(oldestReadyMs),
    ...(isAnyLimited ? [limits.get(queue) || '-'] : []),
  ]
  const headers = ['QUEUE', 'STATUS', ...states.map((state) => state.toUpperCase()), 'OLDEST READY']
  output.table(isAnyLimited ? [...headers, 'LIMITS'] : headers, queues.map(toRow))
}

export const statsCommand: Command = {
  name: 'stats',
  usage: 'stats [QUEUE]',
  summary: 'count jobs by state, in one queue or in all',
  words: [0, 1],
  wordFlag: 'queue',
  async run(context) {
    const { output } = context
    const [queueArgument] = context.words
    const [stats, policy] = await withStore(context, async (store) => {
      const queue = queueArgument === undefined ? undefined : await findQueue(context, store, queueArgument)
      return Promise.all([store.stats(queue), queue === undefined ? null : store.policy(queue)])
    })
    output.result(policy === null ? stats : { ...stats, policy }, () => {
      output.table(
        ['STATE', 'JOBS'],
        JOB_STATES.map((state) => [stateCell(state), showNumber(stats.counts[state])]),
      )
      const age =
        stats.oldestReadyMs === null ? '' : `; the oldest ready job has waited ${showSpan(stats.oldestReadyMs)}`
      output.line(`${showNumber(stats.total)} total${age}`)
      if (policy !== null && limitsLine(policy) !== '') showPolicy(output, policy)
    })
  },
}

const findTarget = (context: CommandContext, store: Holdfast): Promise<string> =>
  findQueue(context, store, context.words[0] ?? '', { hasCreate: true })

const subjectOf = (queue: string, key: string | undefined): string =>
  key === undefined ? `queue ${queue}` : `key ${key} of queue ${queue}`

async function pause(context: CommandContext): Promise<void> {
  const { flags, output } = context
  const [key, forMs] = [textFlag(flags, 'key'), durationFlag(flags, 'for')]
  const { queue, isExtended } = await withStore(context, async (store) => {
    const queueName = await findTarget(context, store)
    const [reason, by] = [nameFlag(flags, 'reason'), nameFlag(flags, 'by') ?? userName()]
    await store.pause(queueName, defined({ key, for: forMs, reason, by }))
    return { queue: queueName, isExtended: forMs === undefined || !(await lastsLonger(store, queueName, key, forMs)) }
  })
  const period = forMs === undefined ? '' : ` for ${showExactSpan(forMs)}`
  const status = isExtended ? `is paused${period}` : 'keeps its longer pause. To shorten the pause, resume first'
  const result = { queue, paused: true, ...defined({ key, forMs: isExtended ? forMs : undefined }) }
  output.result(result, `${subjectOf(queue, key)} ${status}`)
}

async function lastsLonger(store: Holdfast, queue: string, key: string | undefined, forMs: number): Promise<boolean> {
  const target = key === undefined ? await store.policy(queue) : (await store.keys(queue, { keys: [key] })).keys[0]
  if (target?.pause == null) return false
  const { since, until = Number.POSITIVE_INFINITY } = target.pause
  // The first comparison needs no local clock, and is enough for a new pause.
  return until - since > forMs && until - Date.now() > forMs
}

async function resume(context: CommandContext): Promise<void> {
  const { flags, output } = context
  const key = textFlag(flags, 'key')
  const { queue, pausedKeys } = await withStore(context, async (store) => {
    const queueName = await findTarget(context, store)
    const pausedBefore = key === undefined ? null : await countPausedKeys(store, queueName, { keys: [key] })
    await store.resume(queueName, defined({ key }))
    return { queue: queueName, pausedKeys: pausedBefore ?? (await countPausedKeys(store, queueName, KEY_PAGE)) }
  })
  output.result({ queue, paused: false, ...defined({ key }) }, () => {
    // A resumed key can still be blocked by a pause of its queue, so it is not called active.
    const keyStatus = pausedKeys === 0 ? 'was not paused' : 'is resumed'
    output.line(`${subjectOf(queue, key)} ${key === undefined ? 'is active' : keyStatus}`)
    if (key !== undefined || pausedKeys === 0) return
    const count = pausedKeys === 1 ? '1 key is' : `${showNumber(pausedKeys)} keys are`
    output.line(`${count} still paused. List the keys with: holdfast keys ${queue}`)
  })
}

async function countPausedKeys(store: Holdfast, queue: string, options: KeyListOptions): Promise<number> {
  try {
    let count = 0
    for (let query = options; ; ) {
      const { keys, cursor } = await store.keys(queue, query)
      count += keys.filter((key) => key.pause !== null).length
      if (cursor === null) return count
      query = { ...options, cursor }
    }
  } catch (error) {
    // A topic has no paused keys. If the key is invalid, `resume` reports that with a better message.
    if (isHoldfastError(error) && error.code === 'INVALID_ARGUMENT') return 0
    throw error
  }
}

export const pauseCommand: Command = {
  name: 'pause',
  usage: 'pause QUEUE [--key KEY] [--for 30m] [--reason TEXT] [--by NAME] [--create]',
  summary: 'pause a queue or one concurrency key; running jobs continue',
  options: {
    key: { type: 'string', meaning: 'pause only the jobs with this concurrency key' },
    for: { type: 'string', meaning: 'end the pause after this long: 30s, 2h; default: until resume' },
    reason: { type: 'string', meaning: 'reason for the pause, shown with the queue and its jobs' },
    by: { type: 'string', meaning: 'who paused the queue; default: your user name' },
    create: { type: 'boolean', meaning: 'use this queue name even if it looks like a typo of an existing one' },
  },
  wordFlag: 'queue',
  run: pause,
}

export const resumeCommand: Command = {
  name: 'resume',
  usage: 'resume QUEUE [--key KEY] [--create]',
  summary: 'resume a paused queue or concurrency key',
  options: {
    key: { type: 'string', meaning: 'resume this concurrency key instead of the queue' },
    create: { type: 'boolean', meaning: 'use this queue name even if it looks like a typo of an existing one' },
  },
  wordFlag: 'queue',
  run: resume,
}
