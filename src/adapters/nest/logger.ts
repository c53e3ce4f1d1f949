/** Forwards Holdfast's log lines to Nest's logger. */
import { createLogger, type Logger } from '../../core/telemetry.ts'
import type { Nest } from './load-nest.ts'

/** Nest's methods for pino's levels 10 to 60. Early releases of Nest 10 have no `fatal`. */
const METHODS = ['verbose', 'debug', 'log', 'warn', 'error', 'error'] as const

/** `HOLDFAST_LOG` sets the level, as for the default logger. Nest then applies its own log levels. */
export function createNestLogger({ common }: Nest): Logger {
  const logger = new common.Logger('Holdfast')
  const write = (line: string): void => {
    const { level, msg = '', time: _time, pid: _pid, hostname: _hostname, name: _name, ...fields } = JSON.parse(line)
    // JSON escapes line breaks, so text from a job cannot forge a log line.
    const message = JSON.stringify(String(msg)).slice(1, -1)
    const details = Object.keys(fields).length === 0 ? '' : ` ${JSON.stringify(fields)}`
    logger[METHODS[level / 10 - 1] ?? 'log'](message + details)
  }
  return createLogger(undefined, { write })
}
