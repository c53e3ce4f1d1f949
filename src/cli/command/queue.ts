/** Commands about queues: `queues`, `stats`, `pause`, `resume`. */
import { JOB_STATES, type QueuePolicy, type QueueStats } from '../../index.ts'
import { type Command, type CommandContext, type ExitCode, withStore } from '../command.ts'
import { defined, nameFlag } from '../input/arguments.ts'
import { findQueue } from '../input/find-queue.ts'
import { stateCell } from '../output/explanation.ts'
import type { Cell, Output } from '../output/output.ts'
import { shorten, showNumber, showSpan } from '../output/text.ts'
import { userName } from '../user-name.ts'
import { limitsLine, pauseText, showPolicy } from './limit.ts'

const PAUSE_CHARS = 80

export const queuesCommand: Command = {
  name: 'queues',
  usage: 'queues',
  summary: 'list queues with the number of jobs in each state',
  options: {},
  words: [0, 0],
  async run(context) {
    const [queues, policies] = await withStore(context, (store) => Promise.all([store.queues(), store.policies()]))
    context.output.result({ queues, policies }, () => showQueues(context.output, queues, policies))
    return 0
  },
}

/** Queues of Holdfast's own, such as that of `doctor`, are worth a line only with jobs in them. */
const isWorthALine = ({ queue, counts }: QueueStats): boolean =>
  !queue.startsWith('holdfast.') || JOB_STATES.some((state) => counts[state] > 0)

function showQueues(output: Output, all: readonly QueueStats[], policies: readonly QueuePolicy[]): void {
  const queues = all.filter(isWorthALine)
  if (queues.length === 0) {
    output.line('No queues.')
    return
  }
  const states = JOB_STATES.filter((state) => queues.some(({ counts }) => counts[state] > 0))
  const limits = new Map(policies.map((policy) => [policy.queue, limitsLine(policy)]))
  const pauses = new Map(policies.map((policy) => [policy.queue, pauseText(policy)]))
  const isAnyLimited = [...limits.values()].some((line) => line !== '')
  const row = ({ queue, paused, counts, oldestReadyMs }: QueueStats): readonly Cell[] => [
    queue,
    paused ? { text: shorten(pauses.get(queue) || 'paused', PAUSE_CHARS), style: 'yellow' } : 'open',
    ...states.map((state) => showNumber(counts[state])),
    oldestReadyMs === null ? '-' : showSpan(oldestReadyMs),
    ...(isAnyLimited ? [limits.get(queue) || '-'] : []),
  ]
  const head = ['LANE', 'IS', ...states.map((state) => state.toUpperCase()), 'OLDEST READY']
  output.table(isAnyLimited ? [...head, 'LIMITS'] : head, queues.map(row))
}

export const statsCommand: Command = {
  name: 'stats',
  usage: 'stats [QUEUE]',
  summary: 'count the jobs of one queue, or of all',
  options: {},
  words: [0, 1],
  wordFlag: 'queue',
  async run(context) {
    const { output } = context
    const [typed] = context.words
    const [stats, policy] = await withStore(context, async (store) => {
      const queue = typed === undefined ? undefined : await findQueue(context, store, typed)
      return Promise.all([store.stats(queue), queue === undefined ? null : store.policy(queue)])
    })
    output.result(policy === null ? stats : { ...stats, policy }, () => {
      output.table(
        ['STATE', 'JOBS'],
        JOB_STATES.map((state) => [stateCell(state), showNumber(stats.counts[state])]),
      )
      const age =
        stats.oldestReadyMs === null ? '' : `; the oldest ready job waits since ${showSpan(stats.oldestReadyMs)}`
      output.line(`${showNumber(stats.total)} in all${age}`)
      if (policy !== null && limitsLine(policy) !== '') showPolicy(output, policy)
    })
    return 0
  },
}

async function setPaused(context: CommandContext, paused: boolean): Promise<ExitCode> {
  const { flags } = context
  const queue = await withStore(context, async (store) => {
    const found = await findQueue(context, store, context.words[0] ?? '', { hasCreate: true })
    const note = defined({ reason: nameFlag(flags, 'reason'), by: nameFlag(flags, 'by') ?? userName() })
    await (paused ? store.pause(found, note) : store.resume(found))
    return found
  })
  context.output.result({ queue, paused }, () => context.output.line(`queue ${queue} is ${paused ? 'paused' : 'open'}`))
  return 0
}

export const pauseCommand: Command = {
  name: 'pause',
  usage: 'pause QUEUE [--reason TEXT] [--by NAME] [--create]',
  summary: 'stop taking jobs from a queue; what runs goes on',
  options: {
    reason: { type: 'string', meaning: 'why, for those who look at the queue or its jobs' },
    by: { type: 'string', meaning: 'whom to ask; default: your name on this machine' },
    create: { type: 'boolean', meaning: 'take the name as it is, although another queue has nearly that one' },
  },
  words: [1, 1],
  wordFlag: 'queue',
  run: (context) => setPaused(context, true),
}

export const resumeCommand: Command = {
  name: 'resume',
  usage: 'resume QUEUE [--create]',
  summary: 'take jobs from a paused queue again',
  options: {
    create: { type: 'boolean', meaning: 'take the name as it is, although another queue has nearly that one' },
  },
  words: [1, 1],
  wordFlag: 'queue',
  run: (context) => setPaused(context, false),
}
