/** The types, options and decoding of `hf.logs()`. */
import type { LogPosition, LogQuery, StoredLogLine } from '../../backends/protocol/index.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { DEFAULTS, LIMITS, parseInteger, refuseUnknown } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import type { LogLine } from '../../definitions/job-requests.ts'

export interface LogOptions {
  /** Returns only the lines after the line with this `cursor`. */
  readonly after?: string | null | Unset
  /** Maximum number of lines, 1 to 500. Default 100. */
  readonly limit?: number | Unset
}

const LOG_OPTIONS = new Set(['after', 'limit'])
/** A cursor is `<lease epoch>.<line number>`. */
const CURSOR = /^(\d{1,16})\.(\d{1,16})$/

export function parseLogQuery(id: JobId, options: LogOptions): LogQuery {
  refuseUnknown(options, LOG_OPTIONS, 'options')
  const { after = null, limit = DEFAULTS.listLimit } = options
  return {
    id,
    after: after === null ? null : parseCursor(after),
    limit: parseInteger(limit, 'limit', 1, LIMITS.listLimit),
  }
}

function parseCursor(value: unknown): LogPosition {
  const match = typeof value === 'string' ? CURSOR.exec(value) : null
  if (match === null) throw invalidArgument('after', 'expected the cursor of a log line')
  return { leaseEpoch: Number(match[1]), number: Number(match[2]) }
}

export function toLogLine({ leaseEpoch, number, text }: StoredLogLine): LogLine {
  try {
    const { at, level, msg, fields, attempt, truncated = false } = JSON.parse(text) as LogLine
    return { cursor: `${leaseEpoch}.${number}`, at, level, msg, fields, attempt, truncated }
  } catch (cause) {
    throw new HoldfastError('STORE_CORRUPT', 'a stored log line cannot be parsed', { cause })
  }
}
