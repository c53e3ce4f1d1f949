/**
 * A controllable wall clock for test servers. It can be shifted or frozen while they run, and several servers can share
 * it. Monotonic timers and PostgreSQL timeouts are unaffected. `pg_sleep` uses the wall clock, so it does not return
 * while the clock is frozen.
 */
import { closeSync, openSync, writeSync } from 'node:fs'
import { chmod } from 'node:fs/promises'
import { join } from 'node:path'
import { buildPreload } from '../preload.ts'
import { ServerFolder } from '../servers/server-process.ts'

export class ServerClock {
  /** The environment variables to start a server with. */
  readonly env: Readonly<Record<string, string>>
  readonly #folder: ServerFolder
  readonly #file: number
  #shiftMs = 0
  #frozenMs: number | null = null

  private constructor(library: string, folder: ServerFolder) {
    const path = join(folder.path, 'clock')
    this.#folder = folder
    this.#file = openSync(path, 'w', 0o644)
    this.env = { LD_PRELOAD: library, HOLDFAST_CLOCK: path }
    this.#write()
  }

  static async make(): Promise<ServerClock> {
    const library = await buildPreload(new URL('clock.c', import.meta.url))
    const folder = await ServerFolder.make('clock')
    await chmod(folder.path, 0o755) // Some servers run under another account.
    return new ServerClock(library, folder)
  }

  get shiftMs(): number {
    return this.#shiftMs
  }

  /** The current time as the servers see it. */
  now(): number {
    return this.#frozenMs ?? Date.now() + this.#shiftMs
  }

  /** Advances the clock. A frozen clock stays frozen. */
  advance(ms: number): void {
    if (this.#frozenMs === null) this.set(this.#shiftMs + ms)
    else this.freeze(this.#frozenMs + ms)
  }

  /** Sets the offset from real time and unfreezes the clock. The offset may be negative. */
  set(shiftMs: number): void {
    this.#shiftMs = shiftMs
    this.#frozenMs = null
    this.#write()
  }

  /** Freezes the clock at this time. */
  freeze(ms: number): void {
    this.#frozenMs = ms
    this.#write()
  }

  #write(): void {
    const bytes = Buffer.alloc(16)
    bytes.writeBigInt64LE(micros(this.#shiftMs), 0)
    bytes.writeBigInt64LE(micros(this.#frozenMs ?? 0), 8)
    // Overwrite without truncating, because the servers have the file mapped.
    writeSync(this.#file, bytes, 0, bytes.length, 0)
  }

  /** Call this after the servers have exited. */
  async remove(): Promise<void> {
    closeSync(this.#file)
    await this.#folder.remove()
  }
}

const micros = (ms: number): bigint => BigInt(Math.round(ms * 1000))
