/** Accepts the application's logger. Holdfast logs through pino's interface, so any other logger gets an adapter. */

import { format } from 'node:util'
import { invalidArgument } from './errors.ts'
import { guardLogger, LOG_LEVELS, type Logger, type LogLevel, levelFilter } from './telemetry.ts'
import { loggedFields, loggedLine, PLACEHOLDER } from './values/log-fields.ts'

/** A logger whose methods take the message first, such as winston's, Nest's or `console`. */
export type MessageLogger = {
  debug(message: string, fields?: Record<string, unknown>): unknown
  warn(message: string, fields?: Record<string, unknown>): unknown
  error(message: string, fields?: Record<string, unknown>): unknown
} & (
  | { info(message: string, fields?: Record<string, unknown>): unknown }
  | { log(message: string, fields?: Record<string, unknown>): unknown }
)

type Method = LogLevel | 'log'
/** The methods for the two levels that most loggers lack. */
type OuterLevels = Record<'trace' | 'fatal', Method>
type Methods = Record<Method, MessageLogger['debug']>
type Write = (level: LogLevel, message: string, fields: Record<string, unknown>) => void

const hasMethod = (logger: unknown, name: string): boolean => typeof Object(logger)[name] === 'function'

const hasPinoMethods = (logger: unknown): logger is Logger =>
  [...LOG_LEVELS, 'child', 'isLevelEnabled'].every((name) => hasMethod(logger, name))

/** A winston logger is a stream. An application's own class with pino's interface may have `transports` too. */
const isWinston = (logger: object): boolean =>
  Array.isArray(Reflect.get(logger, 'transports')) && hasMethod(logger, 'pipe')

/** Throws INVALID_ARGUMENT if the logger lacks a method. */
export function parseLogger(logger: Logger | MessageLogger): Logger {
  if (!hasPinoMethods(logger)) return guardLogger(adapt(writerOf(logger as Methods), levelFilter(), {}))
  if (!isWinston(logger)) return guardLogger(logger)
  // A winston logger with the added levels `trace` and `fatal` applies its own level.
  const write = writerOf(logger as unknown as Methods, { trace: 'trace', fatal: 'fatal' })
  return guardLogger(adapt(write, (level) => logger.isLevelEnabled(level), {}))
}

function writerOf(logger: Methods, outerLevels: OuterLevels = { trace: 'debug', fatal: 'error' }): Write {
  const info = !hasMethod(logger, 'info') && hasMethod(logger, 'log') ? 'log' : 'info'
  const methods = { debug: 'debug', info, warn: 'warn', error: 'error', ...outerLevels } as const
  const missing = Object.values(methods).find((name) => !hasMethod(logger, name))
  if (missing !== undefined)
    throw invalidArgument(
      'logger',
      `expected a logger with the methods debug, info (or log), warn and error; ${missing} is not a function`,
    )
  return (level, message, fields) => {
    // `console` and winston would take the fields for the value of a placeholder, such as the %c of an encoded URL.
    const result = PLACEHOLDER.test(message)
      ? logger[methods[level]](`${message} ${JSON.stringify(fields)}`)
      : logger[methods[level]](message, fields)
    // An unhandled rejection would end the process.
    if (result instanceof Promise) result.catch(() => undefined)
  }
}

function adapt(write: Write, isLevelEnabled: (level: string) => boolean, bindings: object): Logger {
  const methodOf =
    (level: LogLevel) =>
    (...args: readonly unknown[]): void => {
      if (!isLevelEnabled(level)) return
      const [first, text, ...values] = typeof args[0] === 'string' ? [{}, ...args] : args
      // Plain data, because most loggers print a nested error as `{}`.
      const { fields, message = '' } = loggedLine(first, text)
      // The clone has ordinary prototypes, which a format with a template string needs.
      write(level, format(message, ...values), structuredClone({ ...bindings, ...fields }))
    }
  return {
    ...Object.fromEntries(LOG_LEVELS.map((level) => [level, methodOf(level)])),
    isLevelEnabled,
    child: (more: object) => adapt(write, isLevelEnabled, { ...bindings, ...loggedFields(more) }),
  } as unknown as Logger
}
