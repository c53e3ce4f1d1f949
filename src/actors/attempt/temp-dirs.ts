/**
 * Creates and removes the folders of `ctx.tempDir()` for one worker. The main thread does both, so that a folder is
 * removed even if its thread or process is killed. File systems work in real time, so this file uses the system's
 * timers, and does nothing in virtual time unless a handler asks for a folder.
 */
import { mkdir, rename } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { delay, succeedsWithin, systemTimers, type TimerHandle, type Timers } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import type { Warn } from '../../core/telemetry.ts'
import { removeTree } from './remove-tree.ts'
import { removeDeadRoots, TempRoot } from './temp-root.ts'

const MAINTENANCE_MS = 60_000
/** The pauses between tries to remove a folder in which a program is still writing. */
const RETRY_DELAYS_MS = [20, 100, 400, 1_500]
const STOP_WAIT_MS = 10_000

export class TempDirs {
  readonly #warn: Warn
  readonly #isRealTime: boolean
  /** The last root gets the new folders. Earlier ones were damaged by a cleaner, and may still be in use. */
  readonly #roots: TempRoot[] = []
  #rootCheck: Promise<TempRoot> | null = null
  readonly #inUse = new Set<string>()
  /** The work that `stop` waits for. None of it rejects. */
  readonly #tasks = new Set<Promise<unknown>>()
  #count = 0
  #timer: TimerHandle = null
  #isStopped = false

  /** `timers` are those of the client. */
  constructor(warn: Warn, timers: Timers) {
    this.#warn = warn
    this.#isRealTime = timers === systemTimers
  }

  /** Removes the folders of dead workers in the background. */
  start(): void {
    if (this.#isRealTime) this.#track(this.#removeDeadRoots())
  }

  create(): Promise<string> {
    const created = this.#create().catch((cause: unknown) => {
      const message = `ctx.tempDir() could not create a folder in ${tmpdir()}: ${toFailure(cause).message}. Set TMPDIR (on Windows, TEMP) to a writable folder with free space`
      throw new HoldfastError('INVALID_STATE', message, { cause, details: { path: tmpdir() } })
    })
    this.#track(created)
    return created
  }

  remove(created: Promise<string>): void {
    this.#track(created.then((path) => this.#remove(path).finally(() => this.#inUse.delete(path))))
  }

  /** Removes all folders, including those of abandoned handlers. Returns null if there is nothing to wait for. */
  stop(): Promise<unknown> | null {
    this.#isStopped = true
    if (this.#tasks.size + this.#roots.length === 0) return null
    systemTimers.clear(this.#timer)
    const removed = Promise.all(this.#tasks).then(() =>
      Promise.all(this.#roots.splice(0).map((root) => this.#retry(root.path, () => root.remove()))),
    )
    return succeedsWithin(removed, STOP_WAIT_MS, systemTimers)
  }

  async #create(): Promise<string> {
    if (this.#isStopped) throw new Error('the worker has stopped')
    this.#rootCheck ??= this.#intactRoot().finally(() => {
      this.#rootCheck = null
    })
    const root = await this.#rootCheck
    this.#count += 1
    const path = join(root.path, String(this.#count))
    this.#inUse.add(path)
    await mkdir(path, 0o700).catch((error: unknown) => {
      this.#inUse.delete(path)
      throw error
    })
    return path
  }

  async #intactRoot(): Promise<TempRoot> {
    const last = this.#roots.at(-1)
    if (last !== undefined && (await last.isIntact())) return last
    const root = await TempRoot.create()
    if (this.#roots.push(root) === 1) this.#scheduleMaintenance()
    return root
  }

  async #remove(path: string): Promise<void> {
    // Another user may have taken the name of a root that a cleaner has removed.
    if (!(await this.#roots.find((root) => root.path === dirname(path))?.exists())) return
    // After the rename, a handler or program that is still running cannot add files by their path.
    const renamed = await rename(path, `${path}.ended`).then(
      () => `${path}.ended`,
      () => path,
    )
    await this.#retry(renamed, () => removeTree(renamed))
  }

  async #retry(path: string, remove: () => Promise<void>): Promise<void> {
    for (const delayMs of RETRY_DELAYS_MS) {
      try {
        return await remove()
      } catch {
        await delay(delayMs, systemTimers)
      }
    }
    await remove().catch((error: unknown) => this.#warnOfLeftover(path, error))
  }

  #scheduleMaintenance(): void {
    if (this.#isStopped) return
    const maintain = (): void => {
      this.#scheduleMaintenance()
      for (const root of this.#roots) this.#track(this.#maintain(root))
      this.#track(this.#removeDeadRoots())
    }
    this.#timer = systemTimers.set(maintain, MAINTENANCE_MS, true)
  }

  /** Also removes the folders that could not be removed earlier, or that an abandoned handler has created again. */
  async #maintain(root: TempRoot): Promise<void> {
    if (!(await root.exists())) return
    await root.touch()
    for (const path of await root.folders())
      if (!this.#inUse.has(path.replace(/\.ended$/, '')))
        await removeTree(path).catch((error: unknown) => this.#warnOfLeftover(path, error))
  }

  #removeDeadRoots(): Promise<void> {
    return removeDeadRoots((path, error) => this.#warnOfLeftover(path, error))
  }

  #warnOfLeftover(path: string, error: unknown): void {
    this.#warn(
      { code: 'TEMP_DIR_NOT_REMOVED', path, err: toFailure(error).message },
      'a temporary folder could not be removed. End the programs that write to it before the handler returns',
    )
  }

  #track(work: Promise<unknown>): void {
    const task: Promise<unknown> = work.catch(() => undefined).then(() => this.#tasks.delete(task))
    this.#tasks.add(task)
  }
}

/** The folder of one attempt, or of one call of a batch handler. */
export class TempDir {
  readonly #dirs: TempDirs
  #created: Promise<string> | null = null

  constructor(dirs: TempDirs) {
    this.#dirs = dirs
  }

  /** Creates the folder on first use. A call after a failure tries again. */
  path(): Promise<string> {
    this.#created ??= this.#dirs.create().catch((error: unknown) => {
      this.#created = null
      throw error
    })
    return this.#created
  }

  remove(): void {
    if (this.#created !== null) this.#dirs.remove(this.#created)
  }
}
