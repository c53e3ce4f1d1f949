/**
 * Reads the processes of this machine: from `/proc` on Linux, and with `ps` on other POSIX systems. Files are read
 * synchronously, because handlers may have filled the thread pool that asynchronous reads need.
 */
import { execFile, execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'

export const HAS_PROC = process.platform === 'linux'

export interface ProcessEntry {
  readonly pid: number
  readonly parent: number
  readonly group: number
  /** `ps` has no portable column for the session, so the group stands in for it. A new session has a new group. */
  readonly session: number
  /** The start time in clock ticks since boot. It is 0 where it is unknown. */
  readonly startedAt: number
  /** The resident memory in KiB. Absent on Linux, where it takes another read. */
  readonly residentKb?: number
}

/** Returns an empty text if the process has exited, or belongs to another user. */
export function readProcessFile(pid: number, name: string): string {
  if (!HAS_PROC) return ''
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'latin1')
  } catch {
    return ''
  }
}

/** Returns null if the process is not running, or on a system other than Linux. */
export function readProcess(pid: number): ProcessEntry | null {
  const stat = readProcessFile(pid, 'stat')
  // The program's name comes first, and may contain spaces and parentheses.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  const [state, parent, group, session] = fields
  if (stat === '' || state === 'Z') return null
  return { pid, parent: Number(parent), group: Number(group), session: Number(session), startedAt: Number(fields[19]) }
}

/** A zombie has closed its files only if no other thread remains. Nothing may ever reap it in a container. */
export function hasExited(pid: number): boolean {
  if (!HAS_PROC) return !listProcesses().some((entry) => entry.pid === pid)
  const status = readProcessFile(pid, 'status')
  return status === '' || (/^State:\s+[ZX]/m.test(status) && Number(/^Threads:\s+(\d+)/m.exec(status)?.[1] ?? 0) <= 1)
}

const PS_ARGS = ['-A', '-o', 'pid=,ppid=,pgid=,rss=']
const PS_OPTIONS = { encoding: 'latin1', timeout: 5_000 } as const

export const listWithPs = (): readonly ProcessEntry[] => parsePs(execFileSync('ps', PS_ARGS, PS_OPTIONS))

/** Resolves with no processes if they cannot be listed. */
export const listWithPsLater = (): Promise<readonly ProcessEntry[]> =>
  new Promise<string>((resolve, reject) => {
    execFile('ps', PS_ARGS, PS_OPTIONS, (error, output) => (error ? reject(error) : resolve(output)))
  }).then(parsePs, () => [])

function parsePs(output: string): readonly ProcessEntry[] {
  return Array.from(output.matchAll(/(\d+) +(\d+) +(\d+) +(\d+)/g), ([, pid, parent, group, rss]) => ({
    pid: Number(pid),
    parent: Number(parent),
    group: Number(group),
    session: Number(group),
    startedAt: 0,
    residentKb: Number(rss),
  }))
}

/** Returns no ids if `/proc` cannot be read. */
export function listPids(): readonly number[] {
  try {
    return readdirSync('/proc').map(Number).filter(Number.isInteger)
  } catch {
    return []
  }
}

/** Returns no processes if they cannot be listed. */
export function listProcesses(): readonly ProcessEntry[] {
  try {
    return HAS_PROC ? listPids().flatMap((pid) => readProcess(pid) ?? []) : listWithPs()
  } catch {
    return []
  }
}

export const ownSession = (): number | undefined =>
  (readProcess(process.pid) ?? listProcesses().find(({ pid }) => pid === process.pid))?.session

/** Returns these processes, their descendants, and the members of the process groups that any of them lead. */
export function withDescendants(pids: Iterable<number>, table: readonly ProcessEntry[]): readonly ProcessEntry[] {
  const found = new Set(pids)
  for (let size = 0; size < found.size; ) {
    size = found.size
    for (const { pid, parent, group } of table) if (found.has(parent) || found.has(group)) found.add(pid)
  }
  return table.filter(({ pid }) => found.has(pid))
}
