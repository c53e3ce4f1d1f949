/** `redrive`, which continues dead letters. */

import type { AfterHook, BulkFilter, Holdfast, JobId } from '../../index.ts'
import { type Command, type CommandContext, withStore } from '../command.ts'
import { defined, durationFlag, missingArgument, requireFlag, textFlag, UsageError } from '../input/arguments.ts'
import { findJob } from '../input/find-job.ts'
import { findQueue } from '../input/find-queue.ts'
import { lineLogger } from '../output/output.ts'
import { withDeferredSignal } from '../signals.ts'
import { progressOn, showResult } from './bulk-change.ts'
import { parseFilter, SELECTION_FLAGS } from './jobs.ts'
import { AFTER_HOOK_MEANING } from './replay-flags.ts'

const { state: _state, 'waiting-for': _waitingFor, ...FILTER_FLAGS } = SELECTION_FLAGS

const WORDING = {
  done: 'redriven',
  skipped: 'already redriven, or sub-jobs that continue when you redrive their caller',
} as const

export const redriveCommand: Command = {
  name: 'redrive',
  usage: 'redrive ID… | --all [--queue NAME] [--type TYPE] [--after-hook WHAT] [--over 10m] [--dry-run] …',
  summary: 'continue dead letters after their finished steps; safe to repeat',
  options: {
    all: { type: 'boolean', meaning: 'instead of IDs: every dead letter that matches the following flags' },
    ...FILTER_FLAGS,
    'after-hook': {
      type: 'string',
      meaning: AFTER_HOOK_MEANING,
    },
    over: { type: 'string', meaning: 'spread the start times over this duration' },
    'dry-run': { type: 'boolean', meaning: 'only count the jobs' },
  },
  words: [0, Number.POSITIVE_INFINITY],
  wordFlag: 'id',
  async run(context) {
    const { flags, words, bar } = context
    // A filter needs `--all`, so that a script with an empty `$ID` cannot redrive a whole queue.
    requireFlag(flags, 'all', Object.keys(FILTER_FLAGS))
    if (flags.all !== true && words.length === 0) throw missingArgument(redriveCommand)
    if (flags.all === true && words.length > 0) throw new UsageError('pass either IDs or --all, not both')
    const filter = parseFilter(flags)
    const options = defined({
      afterHook: textFlag(flags, 'after-hook') as AfterHook | undefined,
      over: durationFlag(flags, 'over'),
      dryRun: flags['dry-run'] === true,
      onProgress: progressOn(bar),
    })
    // The library warns about stale results and missing jobs. That must be shown whatever HOLDFAST_LOG is.
    const result = await withStore({ ...context, logger: lineLogger(context.warn) }, async (store) => {
      const jobs = await selectJobs(context, store, filter)
      // Ctrl-C stops the call between two graphs, so that repeating the command continues it.
      return withDeferredSignal((signal) =>
        store.redrive(jobs, { ...options, signal }).catch((error: unknown) => {
          throw error === signal.reason ? new Error('interrupted; repeat the command to continue') : error
        }),
      ).finally(() => bar.clear())
    })
    return showResult(context, result, WORDING)
  },
}

async function selectJobs(
  context: CommandContext,
  store: Holdfast,
  filter: BulkFilter,
): Promise<BulkFilter | readonly JobId[]> {
  if (filter.queue !== undefined) await findQueue(context, store, filter.queue)
  if (context.flags.all === true) return filter
  const ids: JobId[] = []
  for (const word of context.words) ids.push(await findJob(store, word))
  return ids
}
