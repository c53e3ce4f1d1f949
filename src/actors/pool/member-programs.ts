/**
 * Tracks the programs of one handler thread or process, and decides which of them to kill.
 *
 * - A stopped attempt takes its attached programs with it.
 * - After a normal exit, programs in a session of their own survive, except Python's. All others are killed.
 * - If the member is killed or crashes, all of its programs are killed, and the folders of its browsers are removed.
 */
import { existsSync } from 'node:fs'
import { types } from 'node:util'
import type { ProgramMessage } from '../../../workers/member-protocol.ts'
import { sharedMonotonic, systemTimers } from '../../core/clock.ts'
import { isTemporaryBrowserFolder } from '../../core/programs/browser-folders.ts'
import { killPrograms, markerOf, memberMarker, type ProgramSelection } from '../../core/programs/kill-programs.ts'
import { hasExited, listProcesses, readProcess } from '../../core/programs/process-table.ts'
import type { ProgramWatcher, WatchedPrograms } from './program-watcher.ts'

/** The task number of programs that were started outside of attempts. */
const SETUP = 0
const EXIT_POLL_MS = 10

type Program = Extract<ProgramMessage, { type: 'programStarted' }>

/** The part of a `PoolMember` that its programs depend on. */
interface Member {
  readonly isBusy: boolean
  /** True if no program may survive even a normal exit. */
  readonly endsAllPrograms?: boolean
  /** The session that its programs inherit. Undefined where it is unknown. */
  readonly session: number | undefined
}

let workerStartedAt: number | undefined

export function isProgramMessage(value: unknown): value is ProgramMessage {
  if (typeof value !== 'object' || value === null) return false
  const { type, task, pid, watched, path } = value as Readonly<Record<string, unknown>>
  // The ids 0 and below would signal whole groups of processes.
  if (type === 'programStarted') return typeof task === 'number' && Number.isInteger(pid) && Number(pid) > 1
  if (type === 'programStarting')
    return typeof task === 'number' && (watched === undefined || (types.isInt32Array(watched) && watched.length > 0))
  if (type === 'browserFolder') return isTemporaryBrowserFolder(path)
  return type === 'programExited' || type === 'programSignalled'
}

export class MemberPrograms implements WatchedPrograms {
  /** True once the member has started a program. Until then, nothing here touches the system. */
  isUsed = false
  /** The `sharedMonotonic()` time at which a signal from outside last ended a program, or null. */
  signalledAt: number | null = null
  readonly #memberId: string
  readonly #member: Member
  readonly #watcher: ProgramWatcher
  readonly #running = new Map<number, Program>()
  /** The programs that are killed with the member, and may not have exited yet. */
  #exiting: readonly number[] = []
  #browserFolders: readonly string[] = []
  /** The running attempt if it has started programs, and otherwise `SETUP`. */
  #task = SETUP
  #lastEndedTask = SETUP
  #isClosed = false

  constructor(memberId: string, member: Member, watcher: ProgramWatcher) {
    this.#member = member
    this.#memberId = memberId
    this.#watcher = watcher
  }

  get pids(): readonly number[] {
    return [...this.#running.keys()]
  }

  receive(message: ProgramMessage): void {
    if (message.type === 'programSignalled') {
      this.signalledAt = sharedMonotonic()
      return
    }
    this.isUsed = true
    if (message.type === 'programExited') this.#running.delete(message.pid)
    else if (message.type === 'programStarted') this.#running.set(message.pid, message)
    else if (message.type === 'browserFolder')
      this.#browserFolders = [...this.#browserFolders.filter(existsSync), message.path]
    else if (message.task > this.#lastEndedTask) this.#task = message.task
    if (!this.#isClosed) this.#watcher.watch(this)
    if (message.type === 'programStarting' && message.watched !== undefined) {
      Atomics.store(message.watched, 0, 1)
      Atomics.notify(message.watched, 0)
    }
  }

  /** Returns true if it has killed a program. */
  endAttempt(task: number, wasStopped: boolean): boolean {
    this.#lastEndedTask = task
    if (this.#task !== task) return false
    this.#task = SETUP
    return wasStopped && killPrograms(this.#select(markerOf(this.#memberId, false, task))).length > 0
  }

  /** Kills the programs that end with the member, and returns the ids of those that it started itself. */
  killAll(isNormalExit: boolean): readonly number[] {
    if (!this.isUsed) return []
    const sparesOthers = isNormalExit && this.#member.endsAllPrograms !== true
    const killed = killPrograms(sparesOthers ? this.#selectSession() : this.#selectAll())
    this.#exiting = [...this.#exiting, ...killed]
    // A dead member reports no exits, and the system may reuse the ids.
    return killed.filter((pid) => this.#running.delete(pid))
  }

  /** Must be called before the member's group is killed, because `killAll` cannot recognize a program that is dying. */
  expectGroupToExit(): void {
    const inGroup = this.isUsed ? listProcesses().filter(({ group }) => group === this.#member.session) : []
    this.#exiting = [...this.#exiting, ...inGroup.map(({ pid }) => pid)]
  }

  /** Calls back once the programs that were killed with the member have exited, at once if there are none. */
  afterExits(callback: () => void): void {
    this.#exiting = this.#exiting.filter((pid) => !hasExited(pid))
    if (this.#exiting.length === 0) callback()
    else systemTimers.set(() => this.afterExits(callback), EXIT_POLL_MS, true)
  }

  /** Called when the member is gone. */
  close(isNormalExit: boolean): void {
    this.killAll(isNormalExit)
    this.#isClosed = true
    if (this.isUsed) this.#watcher.unwatch(this)
  }

  /** No `teardown()` runs if the worker exits without stopping, so the programs of `setup()` never survive that. */
  endingWithWorker(isNormalExit: boolean): readonly ProgramSelection[] {
    if (!isNormalExit || this.#member.isBusy || this.#member.endsAllPrograms === true) return [this.#selectAll()]
    return [this.#selectSession(), this.#select(markerOf(this.#memberId, true, SETUP))]
  }

  #selectAll(): ProgramSelection {
    return { ...this.#select(memberMarker(this.#memberId)), folders: this.#browserFolders }
  }

  #selectSession(): ProgramSelection {
    return { ...this.#select(markerOf(this.#memberId, false)), session: this.#member.session }
  }

  #select(marker: string): ProgramSelection {
    workerStartedAt ??= readProcess(process.pid)?.startedAt ?? 0
    const matches = ({ isDetached, task }: Program): boolean =>
      markerOf(this.#memberId, isDetached, task).startsWith(marker)
    return { pids: [...this.#running.values()].filter(matches).map(({ pid }) => pid), marker, since: workerStartedAt }
  }
}
