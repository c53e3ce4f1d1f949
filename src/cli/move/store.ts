/** One side of a move: a namespace, and the mark that records its part in the move. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { Capabilities } from '../../backends/capabilities.ts'
import { type Mover, moveTakenOver } from '../../backends/mover.ts'
import { connect, type Holdfast } from '../../client/client.ts'
import { clientInternals } from '../../client/client-internals.ts'
import type { ConnectOptions } from '../../client/connect-options.ts'
import { HoldfastError } from '../../core/errors.ts'
import { decodeMark, encodeMark, labelOf, type Mark } from './mark.ts'

export type StoreOptions = Pick<ConnectOptions, 'namespace' | 'logger'>

export const refusal = (message: string): HoldfastError => new HoldfastError('INVALID_STATE', message)

export class Store {
  readonly backend: BackendActor

  constructor(
    readonly label: string,
    readonly client: Holdfast,
    readonly mover: Mover,
    private markText: string | null,
  ) {
    this.backend = clientInternals(client).engine.backend
  }

  /** The mark as this command has last read or written it. */
  get mark(): Mark | null {
    return this.markText === null ? null : decodeMark(this.markText)
  }

  get capabilities(): Capabilities {
    return this.client.capabilities
  }

  get fence(): string {
    return this.markText ?? ''
  }

  /** Throws if another command has changed the mark. Writing the same mark again completes an interrupted change. */
  async setMark(mark: Mark): Promise<void> {
    const next = encodeMark(mark)
    if (!(await this.mover.setMark(this.markText, next))) throw moveTakenOver()
    this.markText = next.text
  }

  async now(): Promise<number> {
    return (await this.backend.ask('store.health', {})).nowMs
  }
}

/** The client has no codec and no blob store, so it reads and writes values in their stored form. */
export async function withStore<T>(url: string, options: StoreOptions, work: (store: Store) => Promise<T>): Promise<T> {
  const { namespace, logger } = options
  const client = await connect(url, { ...(namespace && { namespace }), ...(logger && { logger }) })
  try {
    const mover = await clientInternals(client).engine.backend.backend.openMover?.()
    if (mover === undefined) throw new HoldfastError('UNSUPPORTED', `holdfast move does not support ${labelOf(url)}`)
    return await work(new Store(labelOf(url), client, mover, (await mover.mark())?.text ?? null))
  } finally {
    await client.close()
  }
}
