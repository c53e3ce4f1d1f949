/** Commands that delete jobs: `remove`, `purge`. */

import { type Command, withJob, withStore } from '../command.ts'
import { durationFlag, statesFlag, textFlag, UsageError } from '../input/arguments.ts'
import { findQueue } from '../input/find-queue.ts'
import { showNumber } from '../output/text.ts'

export const removeCommand: Command = {
  name: 'remove',
  usage: 'remove ID',
  summary: 'delete a job that is not running, with all its data',
  options: {},
  words: [1, 1],
  wordFlag: 'id',
  async run(context) {
    const id = await withJob(context, async (store, found) => {
      await store.remove(found)
      return found
    })
    context.output.result({ id, removed: true }, () => context.output.line('removed'))
    return 0
  },
}

export const purgeCommand: Command = {
  name: 'purge',
  usage: 'purge QUEUE --state STATE[,STATE] [--older-than 30d]',
  summary: 'delete the jobs of a queue by state and, optionally, by age',
  options: {
    state: {
      type: 'string',
      multiple: true,
      meaning: 'states to delete, such as completed,dlq; any state except running',
    },
    'older-than': {
      type: 'string',
      meaning: 'only jobs that have been finished or waiting for at least this long: 30d',
    },
  },
  words: [1, 1],
  wordFlag: 'queue',
  async run(context) {
    const { flags, output, words } = context
    const state = statesFlag(flags, 'state')
    if (state === undefined) throw new UsageError('--state is required, for example --state completed,dlq')
    // Other flags read a bare number as milliseconds. Here that mistake would delete every job.
    if (/^\s*\d+\s*$/.test(textFlag(flags, 'older-than') ?? ''))
      throw new UsageError('--older-than: expected a unit, such as 30d or 12h')
    const olderThan = durationFlag(flags, 'older-than') ?? 0
    const result = await withStore(context, async (store) => {
      const queue = await findQueue(context, store, words[0] ?? '')
      return { queue, removed: await store.purge(queue, { state, olderThan }) }
    })
    output.result(result, () => output.line(`${showNumber(result.removed)} removed`))
    return 0
  },
}
