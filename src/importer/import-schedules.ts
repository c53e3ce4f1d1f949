/** Imports the job schedulers and repeatable jobs of one queue as schedules. */
import { isHoldfastError } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import { LIMITS } from '../core/options/config.ts'
import type { BullJobOptions } from './bullmq-package.ts'
import type { QueueImport } from './queue-import.ts'
import type { Repeatable, SourceEntry } from './source-queue.ts'
import { toText, translateTemplate } from './translate-job.ts'
import { type TranslatedTiming, translateTiming } from './translate-schedule.ts'

/** Returns the ids of the pending jobs that belong to a schedule, and must therefore not be imported as jobs. */
export async function importSchedules(context: QueueImport): Promise<ReadonlySet<string>> {
  const { source, findings } = context
  const excludedIds = new Set<string>()
  // Read all entries first, because a BullMQ worker changes the score of an entry at each run.
  const entries = new Map<string, SourceEntry>()
  for (let page = await source.page('repeat', null); page.length > 0; ) {
    for (const entry of page) entries.set(entry.id, entry)
    page = await source.page('repeat', page.at(-1) ?? null)
  }
  for (const entry of entries.values()) {
    let repeatable: Repeatable | undefined
    try {
      repeatable = await source.repeatable(entry)
      const pendingId = await importSchedule(repeatable, context)
      if (pendingId !== null) excludedIds.add(pendingId)
    } catch (error) {
      const isUntranslatable =
        error instanceof Untranslatable ||
        error instanceof SyntaxError ||
        (isHoldfastError(error) && error.category === 'caller')
      if (!isUntranslatable) throw error
      const name = repeatable?.fields.name ?? repeatable?.pending?.name
      findings.add('schedule', { id: entry.id, name, detail: toFailure(error).message })
      // The pending job stays too, because BullMQ creates the following run when that job starts.
      if (repeatable?.pending) excludedIds.add(repeatable.pending.id)
    }
  }
  return excludedIds
}

class Untranslatable extends Error {}

/** Returns the id of the pending job if the schedule replaces it. */
async function importSchedule(repeatable: Repeatable, context: QueueImport): Promise<string | null> {
  const { source, report, scheduleStarts } = context
  const { key, pending, nextAt } = repeatable
  const id = toText(`${source.name}:${key}`, LIMITS.nameChars)
  const exists = scheduleStarts.has(id)
  if (!exists) await createSchedule(id, repeatable, context)
  const startAt = scheduleStarts.get(id)
  if (startAt !== undefined) report.schedules.push({ key, id, outcome: exists ? 'exists' : 'created' })
  // The stored start decides, not the current time, so that a later import reaches the same decision.
  const replacedId = pending !== null && startAt !== undefined && (startAt ?? 0) <= nextAt ? pending.id : null
  if (context.removes) await source.removeRepeatable(key, replacedId)
  return replacedId
}

async function createSchedule(id: string, repeatable: Repeatable, context: QueueImport): Promise<void> {
  const { key, fields, pending } = repeatable
  const { store, report, findings } = context
  const timing = readTiming(repeatable, context)
  if (timing === null) return
  // Only a job scheduler has an iteration count and a template. A repeatable job keeps its data in the pending job.
  const template =
    fields.ic === undefined && fields.data === undefined && fields.opts === undefined
      ? pending
      : {
          name: fields.name,
          data: JSON.parse(fields.data ?? '{}') as unknown,
          opts: JSON.parse(fields.opts ?? '{}') as BullJobOptions,
        }
  if (template === null) throw new Untranslatable('its data is lost, because it has no pending job')
  const { name, data, opts } = template
  const { type, options } = translateTemplate({ id: key, name, opts, attemptsMade: 0 }, report.queue, findings)
  await store.schedule(id, type, data, { ...options, ...timing.options })
  context.scheduleStarts.set(id, timing.options.startAt)
  if (timing.usesDefaultZone) findings.add('timeZone', { id: key, name, detail: context.timeZone })
}

/** BullMQ's cron parser throws plain errors, which must not be mistaken for a lost connection. */
function readTiming(repeatable: Repeatable, { bullmq, timeZone, internals }: QueueImport): TranslatedTiming | null {
  try {
    return translateTiming(repeatable, { bullmq, timeZone, now: internals.engine.clock.now() })
  } catch (cause) {
    throw new Untranslatable(toFailure(cause).message, { cause })
  }
}
