/**
 * Names the key prefixes that belong to one namespace of one store. A folder has a random name, which the store records.
 * Two stores that share a bucket and a namespace name therefore never delete each other's blobs, and neither does a
 * store that has lost its data. Clients that connect for the first time at the same moment may each add a folder.
 */
import { BLOB_FOLDERS_QUEUE as queue } from '../../actors/kernel/blobs.ts'
import { nonce } from '../../core/random.ts'
import type { Engine } from '../../worker/engine.ts'

const FOLDERS_MAX = 1_000

export class BlobFolders {
  #current: Promise<string> | null = null

  constructor(private readonly context: Pick<Engine, 'backend' | 'namespace' | 'random'>) {}

  /** Returns the prefix for new blobs. */
  current(): Promise<string> {
    this.#current ??= this.#findOrAdd().catch((error: unknown) => {
      this.#current = null
      throw error
    })
    return this.#current
  }

  async all(): Promise<readonly string[]> {
    return (await this.#keys()).filter((key) => key.endsWith('/'))
  }

  /** Returns the names of the recent sweeps that ran on this copy of the store. */
  async sweeps(): Promise<readonly string[]> {
    return (await this.#keys()).filter((key) => !key.endsWith('/'))
  }

  async addSweep(name: string, obsolete: readonly string[]): Promise<void> {
    const changes = [{ key: name, maxInFlight: 1 }, ...obsolete.map((key) => ({ key, maxInFlight: null }))]
    await this.context.backend.ask('key.change', { queue, changes })
  }

  async #keys(): Promise<readonly string[]> {
    const { keys } = await this.context.backend.ask('key.list', { queue, keys: null, limit: FOLDERS_MAX, cursor: null })
    return keys.map(({ key }) => key).sort()
  }

  async #findOrAdd(): Promise<string> {
    const { backend, namespace, random } = this.context
    const [existing] = await this.all()
    if (existing !== undefined) return existing
    const key = `${namespace.replaceAll('.', '_')}/${nonce(random)}/`
    await backend.ask('key.change', { queue, changes: [{ key, maxInFlight: 1 }] })
    return key
  }
}
