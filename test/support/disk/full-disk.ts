/** Simulates a full disk for the processes started with its environment. It needs no mount privileges. */
import { chmod, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { buildPreload } from '../preload.ts'
import { ServerFolder } from '../servers/server-process.ts'

export class FullDisk {
  /** The environment variables to start a server with. */
  readonly env: Readonly<Record<string, string>>
  readonly #folder: ServerFolder
  readonly #path: string

  private constructor(library: string, folder: ServerFolder) {
    this.#folder = folder
    this.#path = join(folder.path, 'full')
    this.env = { LD_PRELOAD: library, HOLDFAST_FULL_DISK: this.#path }
  }

  static async make(): Promise<FullDisk> {
    const library = await buildPreload(new URL('full-disk.c', import.meta.url))
    const folder = await ServerFolder.make('disk')
    await chmod(folder.path, 0o755) // Some servers run under another account.
    return new FullDisk(library, folder)
  }

  async fill(): Promise<void> {
    await writeFile(this.#path, '')
  }

  async free(): Promise<void> {
    await rm(this.#path, { force: true })
  }

  /** Call this after the servers have exited. */
  async remove(): Promise<void> {
    await this.#folder.remove()
  }
}
