/**
 * Implements `ctx.log`: a child of the worker's logger that also passes lines from a given level upwards on to be
 * stored with the job. The logger only receives plain data of bounded size, so it never runs getters or other code of
 * the logged values. If logging throws anyway, the line is dropped and the attempt continues.
 */

import { LOG_LEVELS, type Logger, type LogLevel } from '../../core/telemetry.ts'
import { fieldsFirst, loggedFields, loggedLine, loggedTemplate, loggedValue } from '../../core/values/log-fields.ts'
import type { JobLogger } from '../../definitions/job-context.ts'
import { storedLogLevel } from './attempt.ts'
import type { AttemptOwner } from './attempt-owner.ts'
import { serializeLogLine } from './log-line.ts'

/** Called for each line to be stored, with the fields and the message that the handler passed. */
export type OnLine = (level: LogLevel, fields: unknown, message: unknown) => void

/** Null ranks above every level, so that no line reaches it. */
const levelIndex = (level: LogLevel | null): number => (level === null ? LOG_LEVELS.length : LOG_LEVELS.indexOf(level))

/** `level` is the lowest level to store, or null to store nothing. */
export function createJobLog(child: Logger, level: LogLevel | null, onLine: OnLine): JobLogger {
  return createStoringLogger(child, { storeFromLevel: levelIndex(level), onLine, bindings: {} })
}

/** Returns the index in `LOG_LEVELS` of the lowest level that is either logged or stored. */
export function lowestEnabledLevel(logger: Logger, storedLevel: LogLevel | null): number {
  const storedFrom = levelIndex(storedLevel)
  const lowest = LOG_LEVELS.findIndex((level, index) => index >= storedFrom || logger.isLevelEnabled(level))
  return lowest < 0 ? storedFrom : lowest
}

interface StoreOptions {
  /** The index in `LOG_LEVELS` of the lowest level to store. */
  readonly storeFromLevel: number
  readonly onLine: OnLine
  /** The bindings of child loggers that the handler has created, as plain data. */
  readonly bindings: Readonly<Record<string, unknown>>
}

function createStoringLogger(child: Logger, options: StoreOptions): JobLogger {
  const { storeFromLevel, onLine, bindings } = options
  const store = Object.keys(bindings).length > 0 ? withBindings(bindings, onLine) : onLine
  const method =
    (level: LogLevel) =>
    (...args: readonly unknown[]): void => {
      ignoreErrors(() => writeToLogger(child, level, args))
      if (levelIndex(level) >= storeFromLevel) ignoreErrors(() => store(level, ...fieldsFirst(args)))
    }
  // A copy has the other members of the logger. Inheriting them would make V8 build new object shapes for every job.
  const log = Object.assign(Object.create(Object.getPrototypeOf(child)), child)
  for (const level of LOG_LEVELS) log[level] = method(level)
  log.child = (extra: unknown, ...rest: []): JobLogger => {
    const fields = loggedFields(extra)
    return createStoringLogger(child.child(fields, ...rest), { ...options, bindings: { ...bindings, ...fields } })
  }
  return log
}

function ignoreErrors(work: () => void): void {
  try {
    work()
  } catch {
    // Neither a logged value nor the log destination may fail the handler.
  }
}

/** Arguments after the message fill its placeholders, such as `%s`. */
function writeToLogger(child: Logger, level: LogLevel, [first, second, ...rest]: readonly unknown[]): void {
  if (!child.isLevelEnabled(level)) return
  const log = child[level].bind(child) as (...args: unknown[]) => void
  if (typeof first === 'string') {
    log(...loggedTemplate(first, second === undefined && rest.length === 0 ? [] : [second, ...rest]))
    return
  }
  const { fields, message } = loggedLine(first, second)
  if (message === undefined) log(fields)
  else if (typeof second === 'string' && rest.length > 0) log(fields, ...loggedTemplate(second, rest))
  else log(fields, message, ...rest.map(loggedValue))
}

/** Wraps `onLine` so that every line includes the bindings. */
const withBindings =
  (bindings: StoreOptions['bindings'], onLine: OnLine): OnLine =>
  (level, first, second) => {
    const { fields, message } = loggedLine(first, second)
    onLine(level, { ...bindings, ...fields }, message)
  }

/** Creates the logger of one attempt. */
export function createLog(owner: AttemptOwner): JobLogger {
  const { env, job } = owner
  const { id, type, attempt, traceId } = job
  const child = env.logger.child({ job_id: id, type, attempt, worker_id: env.workerId, trace_id: traceId })
  let lineCount = 0
  return createJobLog(child, storedLogLevel(env), (level, fields, message) => {
    // A line of a finished attempt cannot be stored, so it is not even formatted.
    if (owner.isOver) return
    owner.updates.log(serializeLogLine({ at: env.clock.now(), level, attempt, fields, message }))
    lineCount += 1
    if (lineCount === env.updates.maxLogLines + 1)
      env.warnOnce(
        { code: 'LOG_LINES_DROPPED', job_id: id, type },
        `a job retains only its latest ${env.updates.maxLogLines} log lines, and this job wrote more. Log less, or raise the worker option keepLogs`,
      )
  })
}
