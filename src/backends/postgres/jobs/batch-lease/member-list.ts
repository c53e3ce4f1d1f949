/** Decodes the members of a new batch. A claim returns them as one text, which is cheaper than one row for each job. */
import type { TimedRow } from '../../../sql/jobs/row.ts'

/** Ids, types, queue names, JSON text and hex text contain neither character. */
const FIELD_SEPARATOR = '\x01'
const OPTION_SEPARATOR = '\x02'
/** The id, the run time, the payload and the options. All four are empty for a job that is not a member. */
const FIELDS_PER_JOB = 4

/** The columns of a job that most jobs of a batch have in common. */
interface Options {
  readonly text: string
  readonly type: string
  readonly queue: string
  readonly attempts: number
  readonly maxAttempts: number
  readonly maxAttemptsFixed: number
  readonly crashes: number
  readonly maxCrashes: number
  readonly optional: OptionalColumns
}

type OptionalColumns = readonly [
  retry: string | null,
  timeoutMs: number | null,
  metadata: string | null,
  traceId: string | null,
  keepResultMs: number | null,
  concurrencyKey: string | null,
]

const ALL_NULL: OptionalColumns = [null, null, null, null, null, null]

function parseOptions(text: string): Options {
  const [type = '', queue = '', attempts, maxAttempts, isFixed, crashes, maxCrashes, optional] =
    text.split(OPTION_SEPARATOR)
  return {
    text,
    type,
    queue,
    attempts: Number(attempts),
    maxAttempts: Number(maxAttempts),
    maxAttemptsFixed: isFixed === 't' ? 1 : 0,
    crashes: Number(crashes),
    maxCrashes: Number(maxCrashes),
    optional: optional === undefined ? ALL_NULL : (JSON.parse(optional) as OptionalColumns),
  }
}

/**
 * Returns each member as the row that a row lease would have returned, at the index of its ordinal. `list` is made of
 * the texts of `batch_member_text`. The `seq` and the epoch are 0, because a claimed job does not have them.
 */
export function readMembers(list: string, batch: string, now: number): (TimedRow | null)[] {
  const fields = list.split(FIELD_SEPARATOR)
  const rows: (TimedRow | null)[] = []
  let options: Options | null = null
  for (let at = 0; at < fields.length; at += FIELDS_PER_JOB) {
    const text = fields[at + 3] ?? ''
    if (text === '') {
      rows.push(null)
      continue
    }
    if (options === null || text !== options.text) options = parseOptions(text)
    const { type, queue, attempts, maxAttempts, maxAttemptsFixed, crashes, maxCrashes, optional }: Options = options
    const [retry, timeoutMs, metadata, traceId, keepResultMs, key] = optional
    // biome-ignore format: one column per line would hide the layout of the row
    rows.push([
      0, fields[at] ?? '', type, queue, fields[at + 2], attempts, maxAttempts, maxAttemptsFixed, crashes, maxCrashes, retry,
      timeoutMs, null, metadata, traceId, keepResultMs, 0, batch + rows.length, Number(fields[at + 1]), 0, key, now,
    ])
  }
  return rows
}
