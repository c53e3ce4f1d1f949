/** Opens the file and runs batches of messages: in the store's process, or else in the store thread (see `mode.ts`). */

import { systemClock, systemTimers } from '../../../core/clock.ts'
import { systemRandom } from '../../../core/random.ts'
import { applyBreakingUpgrade, planMigration } from '../migration-plan.ts'
import { CommitWatch } from './commit-watch.ts'
import { blockThread, type Environment } from './connection.ts'
import { storeError, toWire } from './errors.ts'
import { decode, encode } from './frames.ts'
import { type NumberedCall, StoreHost } from './host.ts'
import type { FromServer, OpenResult, ToServer } from './thread-messages.ts'

export class StoreServer {
  private readonly environment: Environment
  private host: StoreHost | null = null
  private commitWatch: CommitWatch | null = null
  /** Null between two batches. */
  private answer: FromServer[] | null = null

  /** `onEvent` receives the messages that answer no batch. `endIfOrphaned` runs between the steps of a batch. */
  constructor(
    private readonly onEvent: (messages: Uint8Array) => void,
    endIfOrphaned: () => void = () => {},
  ) {
    const pause = (durationMs: number): void => {
      blockThread(durationMs)
      endIfOrphaned()
    }
    this.environment = { clock: systemClock, random: systemRandom, pause, beforeCommit: endIfOrphaned }
  }

  /** Runs the calls of a batch together, after its other messages. Returns the encoded list of all replies. */
  run(batch: readonly Uint8Array[]): Uint8Array {
    const answer: FromServer[] = []
    const calls: NumberedCall[] = []
    this.answer = answer
    for (const message of batch.map(decode<ToServer>)) {
      if (message.kind === 'call') calls.push(message)
      else if (message.kind === 'open') answer.push(this.open(message))
      else if (message.kind === 'watch') this.commitWatch?.set(message.purpose, message.isWatching)
      else this.close()
    }
    if (calls.length > 0) this.host?.run(calls)
    this.answer = null
    return encode(answer)
  }

  private open({ store, task }: ToServer & { readonly kind: 'open' }): OpenResult {
    try {
      if (task === 'plan') return { kind: 'opened', plan: planMigration(store.path) }
      if (task === 'upgrade') applyBreakingUpgrade(store, this.environment)
      else {
        this.host = new StoreHost(store, this.environment, (message) => this.post(message))
        this.commitWatch = new CommitWatch(this.host, systemTimers, systemRandom)
      }
      return { kind: 'opened', plan: null }
    } catch (error) {
      return { kind: 'openFailed', error: toWire(storeError(error, store.path, 'open')) }
    }
  }

  private post(message: FromServer): void {
    if (this.answer === null) this.onEvent(encode([message]))
    else this.answer.push(message)
  }

  private close(): void {
    this.commitWatch?.stop()
    this.host?.close()
    this.commitWatch = null
    this.host = null
  }
}
