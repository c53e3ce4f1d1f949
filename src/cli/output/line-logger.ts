/** What the library warns of as lines for people at a terminal, in place of the JSON that services log. */
import type { ConnectOptions } from '../../index.ts'

type Logger = NonNullable<ConnectOptions['logger']>

export function lineLogger(warn: (line: string) => void): Logger {
  const drop = (): void => undefined
  const say = (_fields: object, message?: string): void => {
    if (message !== undefined) warn(message)
  }
  const logger = {
    ...{ trace: drop, debug: drop, info: drop, warn: say, error: say, fatal: say },
    isLevelEnabled: (level: string) => !['trace', 'debug', 'info'].includes(level),
    child: () => logger,
  }
  // Of pino's the library uses no more than these.
  return logger as unknown as Logger
}
