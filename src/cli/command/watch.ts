/** `holdfast watch ID` prints the live output of a job, until the job finishes or the command receives a signal. */
import { toJson } from '../../core/values/json-value.ts'
import type { Holdfast, JobId } from '../../index.ts'
import { type Command, type CommandContext, type ExitCode, withJob } from '../command.ts'
import { textFlag } from '../input/arguments.ts'
import { jsonOrSize } from '../output/large-value.ts'
import { shorten } from '../output/text.ts'
import { withSignals } from '../signals.ts'

const FAILURE_CHARS = 300

export const watchCommand: Command = {
  name: 'watch',
  usage: 'watch ID [--after CURSOR]',
  summary: 'print the values that a job passes to ctx.emit, until the job finishes',
  options: { after: { type: 'string', meaning: 'start after the value with this cursor' } },
  wordFlag: 'id',
  run: (context) => withJob(context, (store, id) => withSignals(({ stop }) => follow(context, store, id, stop))),
}

async function follow(context: CommandContext, store: Holdfast, id: JobId, stop: AbortSignal): Promise<ExitCode> {
  const { flags, output, warn } = context
  let after = textFlag(flags, 'after')
  let previousAttempt: number | null = null
  const watch = store.watch(id, { after, signal: stop, withdrawals: true })
  const text = output.textStream()
  try {
    for await (const { value, cursor, attempt, step, withdrawn } of watch) {
      if (withdrawn !== undefined) {
        // Each late value has its own withdrawal, and the failure of its step has already been announced.
        for (const name of withdrawn.filter((each) => !each.startsWith('~late/'))) {
          text.endLine()
          warn(`the step ${toJson(name)} did not finish, and has withdrawn its values`)
        }
        continue
      }
      output.result({ value: value ?? null, cursor, attempt, ...(step !== undefined && { step }) }, () => {
        if (previousAttempt !== null && attempt !== previousAttempt) {
          text.endLine()
          warn(`attempt ${attempt} has started`)
        }
        if (typeof value === 'string') text.write(value)
        else text.writeLine(jsonOrSize(value))
      })
      after = cursor
      previousAttempt = attempt
    }
  } catch (error) {
    if (!stop.aborted) throw error
  } finally {
    text.close()
  }
  if (watch.state === 'completed') return 0
  if (watch.state === null) {
    warn(
      `stopped watching; the job is not affected${after === undefined ? '' : `; to continue, pass --after ${after}`}`,
    )
    return 130
  }
  warn(await describeEnd(store, id, watch.state))
  return 1
}

async function describeEnd(store: Holdfast, id: JobId, state: 'cancelled' | 'dlq' | 'removed'): Promise<string> {
  if (state === 'removed') return 'the job was deleted, so its outcome is unknown'
  if (state === 'cancelled') return 'the job was cancelled'
  const failure = (await store.get(id))?.lastFailure ?? null
  const reason = failure === null ? '' : `: ${shorten(failure.message, FAILURE_CHARS)} (${failure.code})`
  return `the job was dead-lettered${reason}`
}
