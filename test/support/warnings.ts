/** A logger that records the warnings which have a code. */
import { type Logger, pino } from 'pino'

export interface LoggedWarning {
  readonly code: string
  readonly msg: string
  readonly [field: string]: unknown
}

export function recordWarnings(): { readonly logger: Logger; readonly warnings: LoggedWarning[] } {
  const warnings: LoggedWarning[] = []
  const write = (line: string): void => {
    const warning = JSON.parse(line)
    if (warning.code !== undefined) warnings.push(warning)
  }
  return { logger: pino({ level: 'warn' }, { write }), warnings }
}

/** Like `recordWarnings`, but `withCode` returns only the warnings with one code. */
export function captureWarnings(): { readonly logger: Logger; withCode(code: string): LoggedWarning[] } {
  const { logger, warnings } = recordWarnings()
  return { logger, withCode: (code) => warnings.filter((warning) => warning.code === code) }
}
