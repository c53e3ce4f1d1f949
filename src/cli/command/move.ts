/** `holdfast move` moves a namespace to another store, or reopens a store that a move has closed. */

import { type Command, type CommandContext, type ExitCode, requireExistingFile, storeUrl } from '../command.ts'
import { defined, nameFlag, textFlag, UsageError } from '../input/arguments.ts'
import type { MoveProgress, MoveResult } from '../move/move.ts'
import type { Output } from '../output/output.ts'
import { hasPassword, showBytes, showNumber } from '../output/text.ts'
import { withSignals } from '../signals.ts'

const KIND_LABELS: Readonly<Record<MoveProgress['kind'], string>> = {
  limit: 'named limits',
  queue: 'queue policies and topics',
  key: 'concurrency keys',
  retention: 'retention settings',
  type: 'job type records',
  job: 'jobs',
  chunk: 'live output chunks',
  dependency: 'dependencies',
  deduplication: 'unique and debounce keys',
  entity: 'entities',
  schedule: 'schedules',
  stream: 'streams',
  event: 'stream events',
}

const NEXT_STEP = 'Run the same command to finish it, or add --reopen to cancel it'

export const moveCommand: Command = {
  name: 'move',
  usage: 'move --to URL [--dry-run] [--skip-history] [--replace] [--allow-non-durable] [--reopen [--force]]',
  summary: 'move a namespace to another store, such as from SQLite to PostgreSQL',
  options: {
    to: { type: 'string', meaning: 'URL of the target store; default: the variable HOLDFAST_MOVE_TO' },
    'dry-run': { type: 'boolean', meaning: 'print the counts, the sizes and the capabilities that the target lacks' },
    'skip-history': { type: 'boolean', meaning: 'leave out the completed and cancelled jobs that nothing depends on' },
    replace: { type: 'boolean', meaning: 'move back into the source of an earlier move, and delete its old data' },
    'allow-non-durable': { type: 'boolean', meaning: 'accept a target that can lose jobs, such as Redis without AOF' },
    reopen: { type: 'boolean', meaning: 'cancel a move, and open the source again' },
    force: { type: 'boolean', meaning: 'reopen even after the move has finished; jobs can then run twice' },
  },
  async run(context) {
    const { flags, env } = context
    const isReopening = flags.reopen === true
    const misplaced = (isReopening ? ['dry-run'] : ['force']).find((name) => flags[name] === true)
    if (misplaced !== undefined)
      throw new UsageError(`--${misplaced} cannot be used ${isReopening ? 'with' : 'without'} --reopen`)
    for (const [flag, variable] of Object.entries({ url: 'HOLDFAST_URL', to: 'HOLDFAST_MOVE_TO' }))
      if (hasPassword(textFlag(flags, flag) ?? ''))
        context.warn(`a password in --${flag} is visible to other users of this machine; prefer ${variable}`)
    const url = textFlag(flags, 'to') ?? env.HOLDFAST_MOVE_TO
    const to = url ? storeUrl({ ...context, flags: { url } }) : null
    if (isReopening) return reopen(context, to && requireExistingFile(to))
    if (to === null) throw new UsageError('no target specified: pass --to URL or set HOLDFAST_MOVE_TO')
    if (flags['dry-run'] === true) return move(context, to)
    return withSignals(({ first }) => Promise.race([move(context, to), first.then(() => interrupted(context))]))
  },
}

const sourceOptions = (context: CommandContext) => ({
  from: requireExistingFile(storeUrl(context)),
  ...defined({ namespace: nameFlag(context.flags, 'namespace'), logger: context.logger ?? undefined }),
})

/** The process exits without waiting for the move, which can be stopped at any point. */
function interrupted({ bar, warn }: CommandContext): ExitCode {
  bar.clear()
  warn(`the move was interrupted, and both stores may be closed to writes. ${NEXT_STEP}`)
  return 130
}

async function move(context: CommandContext, to: string): Promise<undefined> {
  const { flags, bar, output } = context
  const { moveStore } = await import('../move/move.ts')
  const result = await moveStore({
    ...sourceOptions(context),
    to,
    isDryRun: flags['dry-run'] === true,
    skipsHistory: flags['skip-history'] === true,
    replacesTarget: flags.replace === true,
    keepsDurability: flags['allow-non-durable'] !== true,
    onProgress: ({ stage, kind, done, total }) => {
      // A new stage is drawn at once, because its first record can take long.
      if (done === 0) bar.clear()
      bar.update({ done, total, note: `${stage} ${stage === 'closing' ? 'the stores' : KIND_LABELS[kind]}` })
    },
    onInterrupted: () => {
      bar.clear()
      context.warn(`the move is unfinished, and the source may be closed to writes. ${NEXT_STEP}`)
    },
  }).finally(() => bar.clear())
  output.result(result, () => showResult(output, result))
}

function showResult(output: Output, result: MoveResult): void {
  const { outcome, namespace, to, records, skippedJobs } = result
  const rows = Object.entries(records).map(([kind, { count, bytes }]) => [
    KIND_LABELS[kind as MoveProgress['kind']],
    showNumber(count),
    showBytes(bytes),
  ])
  if (rows.length > 0) output.table(['RECORDS', 'COUNT', 'SIZE'], rows)
  else if (outcome !== 'already_moved') output.line(`Namespace '${namespace}' has nothing to copy.`)
  if (skippedJobs > 0) output.line(`Finished jobs left out: ${showNumber(skippedJobs)}`)
  for (const { name, source, target } of result.lostCapabilities)
    output.line(
      target === false ? `The target lacks ${name}.` : `The target's ${name} is '${target}' instead of '${source}'.`,
    )
  for (const problem of result.problems) output.line(`The move would be refused: ${problem}`)
  if (outcome === 'dry_run') output.line('This was a dry run. Nothing was copied or closed.')
  else if (outcome === 'already_moved') output.line(`Namespace '${namespace}' has already moved to ${to}.`)
  else output.line(`Moved namespace '${namespace}' to ${to}. The source is closed to writes.`)
}

async function reopen(context: CommandContext, to: string | null): Promise<undefined> {
  const { reopenStore } = await import('../move/reopen.ts')
  const result = await reopenStore({ ...sourceOptions(context), to, isForced: context.flags.force === true })
  const { outcome, store, openTarget } = result
  if (openTarget !== null) context.warn(`${openTarget} may still be open; make sure that no process uses it`)
  context.output.result(result, outcome === 'reopened' ? `Reopened ${store}.` : `${store} is already open.`)
}
