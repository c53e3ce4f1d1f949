/** A logger that prints the library's warnings as plain lines on a terminal, instead of JSON. */
import type { ConnectOptions } from '../../index.ts'

type Logger = NonNullable<ConnectOptions['logger']>

export function lineLogger(warn: (line: string) => void): Logger {
  const drop = (): void => undefined
  const write = (_fields: object, message?: string): void => {
    if (message !== undefined) warn(message)
  }
  const logger = {
    ...{ trace: drop, debug: drop, info: drop, warn: write, error: write, fatal: write },
    isLevelEnabled: (level: string) => !['trace', 'debug', 'info'].includes(level),
    child: () => logger,
  }
  // The library uses only these members of a pino logger.
  return logger as unknown as Logger
}
