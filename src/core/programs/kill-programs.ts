/**
 * Kills the programs that handlers have started, together with their descendants.
 *
 * A process id is not always enough: a synchronous call such as `execSync` reveals none, and a program may exit before
 * its children. Every program therefore also gets a marker in its environment, which its children inherit and which
 * Linux lets the worker read.
 */
import { spawnSync } from 'node:child_process'
import { profileOf, removeBrowserFolders, withSocketFolders } from './browser-folders.ts'
import { listProcesses, type ProcessEntry, readProcessFile, withDescendants } from './process-table.ts'

export const MARKER_VARIABLE = 'HOLDFAST_PROGRAM'
/** A program can start another one between the listing and the signal, so the search is repeated. */
const ROUNDS_MAX = 5

export interface ProgramSelection {
  readonly pids: readonly number[]
  /** Selects the processes whose marker starts with this text. */
  readonly marker: string
  /** The start time of the worker's process. Older processes cannot be its programs, and are not inspected. */
  readonly since: number
  /** If set, the processes of all other sessions survive. */
  readonly session?: number | undefined
  /** The temporary folders of browsers, which are removed after the kill. */
  readonly folders?: readonly string[]
}

/** Returns the start of the markers of all programs of a thread or process. */
export const memberMarker = (memberId: string): string => `${memberId}/`

/** Returns the marker of the programs of one attempt. Without `task`, it is the start of the markers of all attempts. */
export const markerOf = (memberId: string, isDetached: boolean, task?: number): string =>
  `${memberMarker(memberId)}${isDetached ? 'detached' : 'attached'}/${task === undefined ? '' : `${task}/`}`

/** Returns false if the process does not exist. A negative `pid` names a process group. */
export function sendSignal(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, signal)
  } catch {
    return false
  }
}

const isMarked = ({ pid, startedAt }: ProcessEntry, { marker, since }: ProgramSelection): boolean =>
  startedAt >= since && `\0${readProcessFile(pid, 'environ')}`.includes(`\0${MARKER_VARIABLE}=${marker}`)

function findPrograms(selection: ProgramSelection): readonly number[] {
  const table = listProcesses().filter(({ pid }) => pid !== process.pid)
  const roots = [...selection.pids, ...table.filter((entry) => isMarked(entry, selection)).map(({ pid }) => pid)]
  const found = new Set(roots.filter((pid) => pid !== process.pid))
  for (const { pid, session } of withDescendants(roots, table)) {
    if (selection.session === undefined || session === selection.session) found.add(pid)
    else found.delete(pid)
  }
  return [...found]
}

/** Returns the ids of the processes that it has killed. */
export function killPrograms(selection: ProgramSelection): readonly number[] {
  const folders = new Set(withSocketFolders(selection.folders ?? []))
  if (process.platform === 'win32') {
    const targets = selection.pids.flatMap((pid) => ['/PID', String(pid)])
    if (targets.length > 0) spawnSync('taskkill', ['/F', '/T', ...targets], { stdio: 'ignore', windowsHide: true })
    removeBrowserFolders([...folders])
    return selection.pids
  }
  const killed: number[] = []
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const found = findPrograms(selection).filter((pid) => !killed.includes(pid))
    if (found.length === 0) break
    for (const folder of withSocketFolders(found.flatMap((pid) => profileOf(pid) ?? []))) folders.add(folder)
    for (const pid of found) sendSignal(pid, 'SIGKILL')
    killed.push(...found)
  }
  removeBrowserFolders([...folders])
  return killed
}
