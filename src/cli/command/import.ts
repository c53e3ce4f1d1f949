/** `holdfast import bullmq` copies or moves the jobs and repeatable jobs of BullMQ queues into the store. */

import type { Holdfast } from '../../index.ts'
import { type Command, type CommandContext, openStore, withStore } from '../command.ts'
import type { ImportResult } from '../importer/import-bullmq.ts'
import { listFlag, nameFlag, textFlag, UsageError } from '../input/arguments.ts'
import type { Output } from '../output/output.ts'
import { hasPassword, showNumber } from '../output/text.ts'

export const importCommand: Command = {
  name: 'import',
  usage: 'import bullmq --from REDIS_URL [--queue NAME] [--prefix bull] [--failed] [--dry-run] [--move]',
  summary: 'import jobs and repeatable jobs from BullMQ',
  options: {
    from: { type: 'string', meaning: "URL of BullMQ's Redis; default: the variable HOLDFAST_IMPORT_FROM" },
    queue: { type: 'string', multiple: true, meaning: 'BullMQ queues to import, separated by commas; default: all' },
    prefix: { type: 'string', meaning: "prefix of BullMQ's keys; default `bull`" },
    failed: { type: 'boolean', meaning: 'also import failed jobs, as dead letters' },
    'time-zone': { type: 'string', meaning: 'time zone of cron patterns that have none; default: the local zone' },
    'job-id-as': {
      type: 'string',
      meaning: 'what a custom jobId becomes: `idempotencyKey` or `unique`; default: `unique` with removeOnComplete',
    },
    'ignore-pause': { type: 'boolean', meaning: 'do not pause a queue that is paused in BullMQ' },
    'dry-run': { type: 'boolean', meaning: 'report what would be imported, and write nothing' },
    move: { type: 'boolean', meaning: 'remove each job from BullMQ after it is stored' },
  },
  words: [1, 1],
  async run(context) {
    const { words, flags, env, output, bar } = context
    if (words[0]?.toLowerCase() !== 'bullmq')
      throw new UsageError(`the only supported source is bullmq; usage: holdfast ${importCommand.usage}`)
    const from = textFlag(flags, 'from') ?? env.HOLDFAST_IMPORT_FROM
    if (!from) throw new UsageError('no source specified: pass --from redis://HOST:PORT or set HOLDFAST_IMPORT_FROM')
    const jobIdAs = nameFlag(flags, 'job-id-as') ?? null
    if (jobIdAs !== null && jobIdAs !== 'idempotencyKey' && jobIdAs !== 'unique')
      throw new UsageError(`--job-id-as: expected idempotencyKey or unique; got ${JSON.stringify(jobIdAs)}`)
    const isDryRun = flags['dry-run'] === true
    const { importBullmq } = await import('../importer/import-bullmq.ts')
    const result = await importBullmq({
      from: from.trim(),
      folder: process.cwd(),
      prefix: nameFlag(flags, 'prefix') ?? 'bull',
      queues: listFlag(flags, 'queue'),
      timeZone: nameFlag(flags, 'time-zone') ?? Intl.DateTimeFormat().resolvedOptions().timeZone,
      jobIdAs,
      includesFailed: flags.failed === true,
      ignoresPause: flags['ignore-pause'] === true,
      isMove: flags.move === true,
      isDryRun,
      withStore: (work) => (isDryRun ? withMemoryStore(context, work) : withStore(context, work, { mayCreate: true })),
      onProgress: (progress) => bar.update(progress),
    }).finally(() => bar.clear())
    if (hasPassword(textFlag(flags, 'from') ?? ''))
      context.warn('a password in --from is visible to other users of this machine; prefer HOLDFAST_IMPORT_FROM')
    output.result({ isDryRun, ...result }, () => showResult(output, result, isDryRun))
  },
}

/** A dry run validates against a memory store, because opening the real store could create or migrate it. */
async function withMemoryStore<T>(context: CommandContext, work: (store: Holdfast) => Promise<T>): Promise<T> {
  // Nothing would ever delete the blobs of this store.
  const store = await openStore({ ...context, flags: { ...context.flags, blobs: '' } }, 'memory:')
  return work(store).finally(() => store.close())
}

function showResult(output: Output, { queues, skipped, warnings }: ImportResult, isDryRun: boolean): void {
  output.table(
    ['QUEUE', 'IMPORTED', 'DEAD LETTERS', 'ALREADY IMPORTED', 'SCHEDULES', 'SKIPPED', 'REMOVED'],
    queues.map((row) => [
      row.queue,
      ...[row.imported, row.deadLetters, row.alreadyImported, row.schedules.length, row.skipped, row.removed].map(
        (count) => showNumber(count),
      ),
    ]),
  )
  const schedules = queues.flatMap((queue) =>
    queue.schedules.map(({ id, outcome }) => `${id} (${isDryRun ? 'would be created' : outcome})`),
  )
  showSection(output, 'Schedules', schedules)
  showSection(output, 'Not imported', skipped.map(describeFinding))
  showSection(output, 'Warnings', warnings.map(describeFinding))
  if (isDryRun) output.line('This was a dry run. Nothing was written.')
}

function showSection(output: Output, title: string, lines: readonly string[]): void {
  if (lines.length === 0) return
  output.line()
  output.line({ text: title, style: 'bold' })
  for (const line of lines) output.line(`  ${line}`)
}

function describeFinding({ queue, name, count, ids, message }: ImportResult['skipped'][number]): string {
  if (ids.length === 0) return `${queue}: ${message}`
  const more = count > ids.length ? ` and ${showNumber(count - ids.length)} more` : ''
  return `${queue}, ${name ?? 'other names'} (id ${ids.join(', ')}${more}): ${message}`
}
