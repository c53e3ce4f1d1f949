/**
 * PostgreSQL cannot store NUL in text. Signal names are the only stored text that may contain it and is not JSON: other
 * names and keys are validated as printable. Such a name is stored as JSON, after a prefix that applications cannot use.
 */

/** The reserved `SUB_JOBS_SIGNAL_PREFIX` and an empty queue name. The signal of a sub-job names its queue there. */
const ESCAPED = '~invoke//'

export const toPostgresName = (name: string): string => (name.includes('\0') ? ESCAPED + JSON.stringify(name) : name)

export const readSignalName = (stored: string): string =>
  stored.startsWith(ESCAPED) ? (JSON.parse(stored.slice(ESCAPED.length)) as string) : stored
