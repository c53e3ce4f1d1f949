/**
 * Decodes the members of a new batch: the jobs that a claim has leased with a single row (see `token.ts`). The claim
 * returns them as one text, which is cheaper than one row for each job.
 */
import { NULLABLE_OPTIONS, REQUIRED_OPTIONS } from '../../../sql/jobs/option-columns.ts'
import type { ClaimRow } from '../../../sql/jobs/row.ts'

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
  readonly crashes: number
  readonly concurrencyKey: string | null
  /** The required options, followed by the nullable ones. */
  readonly values: readonly unknown[]
}

/** A member's text omits these columns if all of them are null. */
type NullableColumns = readonly [concurrencyKey: string | null, ...options: unknown[]]
const ALL_NULL: NullableColumns = [null, ...NULLABLE_OPTIONS.map(() => null)]

function parseOptions(text: string): Options {
  const [type = '', queue = '', attempts, crashes, ...rest] = text.split(OPTION_SEPARATOR)
  const json = rest[REQUIRED_OPTIONS.length]
  const [concurrencyKey, ...nullable] = json === undefined ? ALL_NULL : (JSON.parse(json) as NullableColumns)
  const values = [...rest.slice(0, REQUIRED_OPTIONS.length).map(Number), ...nullable]
  return { text, type, queue, attempts: Number(attempts), crashes: Number(crashes), concurrencyKey, values }
}

/**
 * Returns each member as the row that a row lease would have returned, at the index of its ordinal. `list` is made of
 * the texts of `batch_member_text`. The `seq` and the epoch are 0, because a claimed job does not have them.
 */
export function readMembers(list: string, batch: string, now: number): (ClaimRow | null)[] {
  const fields = list.split(FIELD_SEPARATOR)
  const rows: (ClaimRow | null)[] = []
  let options: Options | null = null
  for (let at = 0; at < fields.length; at += FIELDS_PER_JOB) {
    const text = fields[at + 3] ?? ''
    if (text === '') {
      rows.push(null)
      continue
    }
    if (options === null || text !== options.text) options = parseOptions(text)
    const { type, queue, attempts, crashes, concurrencyKey, values }: Options = options
    const id = fields[at] ?? ''
    const runAt = Number(fields[at + 1])
    const payload = fields[at + 2]
    const token = batch + rows.length
    rows.push([0, id, type, queue, payload, attempts, crashes, 0, token, runAt, 0, concurrencyKey, ...values, now])
  }
  return rows
}
