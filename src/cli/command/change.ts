/** Commands that change one job: `cancel`, `replay`, `retry`, `signal`. */

import { type Command, withJob } from '../command.ts'
import { defined, instantFlag, nameFlag, textFlag, UsageError } from '../input/arguments.ts'
import { warnOfTwin } from '../input/find-queue.ts'
import { inputInstead, readJson } from '../input/job-input.ts'
import { revive } from '../input/json.ts'

const CANCEL_LINES = {
  cancelled: 'cancelled',
  requested:
    'cancellation requested: the signal of its handler fires; it is cancelled when that ends, or when its lease runs out',
  already_terminal: 'the job had ended already',
} as const

export const cancelCommand: Command = {
  name: 'cancel',
  usage: 'cancel ID [--force]',
  summary: 'cancel a job; --force takes a running one from its worker at once',
  options: { force: { type: 'boolean', meaning: 'end it at once when its worker does not let go' } },
  words: [1, 1],
  wordFlag: 'id',
  async run(context) {
    const force = context.flags.force === true
    const result = await withJob(context, async (store, id) => ({ id, outcome: await store.cancel(id, { force }) }))
    context.output.result(result, () => context.output.line(CANCEL_LINES[result.outcome]))
    return 0
  },
}

export const replayCommand: Command = {
  name: 'replay',
  usage:
    'replay ID [--from-step NAME | --resume] [--queue NAME] [--input JSON] … (JSON - reads standard input, @FILE a file)',
  summary: 'make a new job from an ended one',
  options: {
    'from-step': { type: 'string', meaning: 'keep the steps before this one; do it and all later ones again' },
    resume: { type: 'boolean', meaning: 'keep all steps that went well; do only the rest' },
    queue: { type: 'string', meaning: 'the queue of the new job; default: that of the old one' },
    'run-at': { type: 'string', meaning: 'not before this instant, or span from now' },
    input: { type: 'string', meaning: 'another input, as JSON; - reads standard input, @FILE a file' },
    children: { type: 'boolean', meaning: 'also replay the jobs that were cancelled because it failed' },
    'allow-missing-parents': {
      type: 'boolean',
      meaning: 'replay it even if its parents or their outputs have expired',
    },
  },
  words: [1, 1],
  wordFlag: 'id',
  async run(context) {
    const { flags, output } = context
    const typed = textFlag(flags, 'input')
    const children = flags.children === true
    const [fromStep, resume] = [textFlag(flags, 'from-step'), flags.resume === true]
    if (fromStep !== undefined && resume) throw new UsageError('give either --from-step or --resume')
    const input = typed === undefined ? undefined : { given: await readJson(context, typed, '--input') }
    const options = defined({ queue: nameFlag(flags, 'queue'), runAt: instantFlag(flags, 'run-at'), fromStep, resume })
    const result = await withJob(context, async (store, replayOf) => {
      const replaced = input && { input: await inputInstead(store, replayOf, input.given) }
      await warnOfTwin(context, store, options.queue)
      const { state, replayedAs } = (await store.explain(replayOf)) ?? {}
      if (replayedAs !== undefined) context.warn(`it was replayed before, as ${replayedAs.id}; this is one more`)
      // So that `dlq --replay` finds it.
      const once = state === 'dlq' && replayedAs === undefined && options.queue === undefined
      const allowMissingParents = flags['allow-missing-parents'] === true
      const { id } = await store.replay(replayOf, { ...options, ...replaced, children, once, allowMissingParents })
      return { id, replayOf }
    })
    output.result(result, () => output.line({ text: result.id, style: 'id' }))
    return 0
  },
}

export const retryCommand: Command = {
  name: 'retry',
  usage: 'retry ID',
  summary: 'make a scheduled or retrying job ready now, or end its sleep or wait',
  options: {},
  words: [1, 1],
  wordFlag: 'id',
  async run(context) {
    const { id, wait } = await withJob(context, async (store, found) => {
      const before = await store.explain(found)
      await store.retryNow(found)
      return { id: found, wait: before?.state === 'scheduled' ? before.steps?.waits[0] : undefined }
    })
    const how = wait?.signal === null ? 'is over' : 'ends without its signal, as if its time were over'
    const line = wait === undefined ? 'ready now' : `ready now: '${wait.name}' ${how}`
    context.output.result({ id, ready: true, ...(wait && { ended: wait.name }) }, () => context.output.line(line))
    return 0
  },
}

const SIGNAL_LINES = {
  delivered: 'delivered: the job waited for it, and is ready now',
  stored: 'stored: it is kept until the job takes it',
  already_terminal: 'not sent: the job has ended',
} as const

export const signalCommand: Command = {
  name: 'signal',
  usage: 'signal ID NAME [JSON] [--key KEY]  (JSON - reads standard input, @FILE a file)',
  summary: 'send a signal to a job that waits for it, or will',
  options: { key: { type: 'string', meaning: 'of signals with one key the job takes one, however often it is sent' } },
  words: [2, 3],
  async run(context) {
    const { words, flags, output, warn } = context
    const [, name = '', json] = words
    const value = json === undefined ? null : revive(await readJson(context, json, 'JSON'))
    const result = await withJob(context, async (store, id) => {
      const outcome = await store.signal(id, name, value, defined({ key: textFlag(flags, 'key') }))
      // The signal is stored: advice that cannot be had must not make anybody send it again.
      const next = outcome === 'stored' ? (await store.explain(id).catch(() => null))?.nextAction : undefined
      if (next?.kind === 'wait_for_signal' && !next.signals.includes(name))
        warn(`the job waits for '${next.signals.join("' or '")}', not for '${name}'`)
      return { id, name, outcome }
    })
    output.result(result, () => output.line(SIGNAL_LINES[result.outcome]))
    return result.outcome === 'already_terminal' ? 1 : 0
  },
}
