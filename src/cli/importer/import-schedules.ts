/** Imports the job schedulers and repeatable jobs of one queue as schedules. */
import { readSchedule } from '../../actors/features/schedules/read-schedule.ts'
import { isHoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { LIMITS } from '../../core/options/config.ts'
import type { BullJobOptions } from './bullmq-package.ts'
import type { QueueImport } from './queue-import.ts'
import { isTooLarge, type JobSummary } from './source-queue.ts'
import { toText, translateTemplate } from './translate-job.ts'
import { type SourceTiming, type TranslatedTiming, translateTiming } from './translate-schedule.ts'

/** A job scheduler, or a job that was added with the `repeat` option. */
interface Repeatable extends SourceTiming {
  readonly key: string
  readonly name: string | undefined
  /** JSON text. */
  readonly data: string
  readonly opts: BullJobOptions
}

class Untranslatable extends Error {}

/** Returns the ids of the pending jobs that no schedule replaces, and that must therefore be imported as jobs. */
export async function importSchedules(context: QueueImport): Promise<ReadonlySet<string>> {
  const { source, findings } = context
  const dueRunIds = new Set<string>()
  // Read all keys first, because a BullMQ worker changes the score of a key at each run.
  const keys = new Set<string>()
  for await (const page of source.pages('repeat')) for (const { id } of page) keys.add(id)
  for (const key of keys) {
    const pending = await source.pendingJob(key)
    try {
      const isReplaced = await importSchedule(key, pending, context)
      if (pending !== null && !isReplaced) dueRunIds.add(pending.id)
    } catch (error) {
      const isUntranslatable =
        error instanceof Untranslatable ||
        error instanceof SyntaxError ||
        (isHoldfastError(error) && error.category === 'caller')
      if (!isUntranslatable) throw error
      findings.add('schedule', { id: key, name: pending?.name, detail: toFailure(error).message })
    }
  }
  return dueRunIds
}

/** Returns true if the schedule replaces the pending job. */
async function importSchedule(key: string, pending: JobSummary | null, context: QueueImport): Promise<boolean> {
  const { source, report, findings, internals } = context
  const id = toText(`${source.name}:${key}`, LIMITS.nameChars)
  const existing = (await readSchedule(internals.engine.backend, id)).found?.schedule.plan
  // The key `b:c` of the queue `a` has the same id as the key `c` of the queue `a:b`.
  if (existing !== undefined && existing.job.queue !== report.queue)
    throw new Untranslatable(`the id ${id} belongs to a schedule of the queue ${existing.job.queue}`)
  const repeatable = pending === null ? null : await readRepeatable(key, pending, context)
  // BullMQ creates each run when the previous one starts, and keeps the key of a repeatable job that has ended.
  if (existing === undefined && repeatable === null) {
    findings.add('ended', { id: key, name: key })
    return false
  }
  const isNew = existing === undefined && repeatable !== null
  const startAt = isNew ? await createSchedule(id, repeatable, context) : (existing?.startAt ?? 0)
  if (startAt !== null) report.schedules.push({ key, id, outcome: isNew ? 'created' : 'exists' })
  // The stored start decides, not the current time, so that a later import reaches the same decision.
  const isReplaced = repeatable !== null && startAt !== null && startAt <= repeatable.nextAt
  if (context.removes) await source.removeRepeatable(key, isReplaced ? (pending?.id ?? null) : null)
  return isReplaced
}

async function readRepeatable(key: string, pending: JobSummary, context: QueueImport): Promise<Repeatable> {
  const { source, internals } = context
  const limit = internals.definition.payloadBytesMax
  // The hash of a job scheduler names its large fields as a job does.
  if ([pending, ...(await source.summaries([`repeat:${key}`]))].some((summary) => isTooLarge(summary, limit)))
    throw new Untranslatable(`its data or options are larger than ${limit} bytes`)
  const [job] = await source.jobs('delayed', [pending.id])
  if (job === undefined) throw new Untranslatable('a BullMQ worker has just run it; import again')
  const fields = await source.repeatableFields(key)
  const repeat = { ...(JSON.parse(job.opts) as BullJobOptions).repeat, ...fields }
  const slot = Number(job.id.slice(job.id.lastIndexOf(':') + 1))
  // The first delay includes the offset of an interval, which the time in the id may omit. A later delay is a backoff.
  const delayedUntil = repeat.every && job.attemptsMade === 0 ? await source.delayedUntil(job.id) : null
  // Only a job scheduler has an iteration count and a template. A repeatable job keeps its data in the pending job.
  const hasTemplate = fields.ic !== undefined || fields.data !== undefined || fields.opts !== undefined
  const { name, data = '{}', opts = '{}' } = hasTemplate ? fields : job
  return { key, name, data, opts: JSON.parse(opts), repeat, nextAt: Math.max(slot, delayedUntil ?? 0) }
}

/** Returns the time of the first tick, or null if the pending job is the last run. */
async function createSchedule(id: string, repeatable: Repeatable, context: QueueImport): Promise<number | null> {
  const { key, name, data, opts, repeat } = repeatable
  const { store, report, findings } = context
  const timing = readTiming(repeatable, context)
  if (timing === null) return null
  const { type, options } = translateTemplate({ id: key, name, opts, attemptsMade: 0 }, report.queue, findings)
  // BullMQ has at most one waiting run, however long its queue is paused or busy.
  await store.schedule(id, type, JSON.parse(data), { ...options, ...timing.options, overlap: 'skip' })
  // The store of a dry run is in memory, and would retain the data of every schedule.
  if (context.isDryRun) await store.unschedule(id)
  if (timing.usesDefaultZone) findings.add('timeZone', { id: key, name, detail: context.timeZone })
  if (repeat.limit) findings.add('runLimit', { id: key, name })
  return timing.options.startAt
}

/** BullMQ's cron parser throws plain errors, which must not be mistaken for a lost connection. */
function readTiming(repeatable: Repeatable, { bullmq, timeZone, internals }: QueueImport): TranslatedTiming | null {
  try {
    return translateTiming(repeatable, { bullmq, timeZone, now: internals.engine.clock.now() })
  } catch (cause) {
    throw new Untranslatable(toFailure(cause).message, { cause })
  }
}
