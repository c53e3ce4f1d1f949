/**
 * The interface that a scenario needs from a store: clients (the first is faulty), a controllable clock, faults on
 * demand, and direct snapshots of the data.
 */
import type { MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import type { SeededRandom } from '../../../support/simulation/random.ts'
import type { Snapshot } from './snapshot.ts'

export interface ScenarioBackend {
  call<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>>
}

export interface ScenarioClock {
  now(): number
  advance(ms: number): void
  freeze(ms: number): void
}

export interface ScenarioStore {
  readonly clock: ScenarioClock
  /** The probability that a scenario includes a restart, which can be slow. */
  readonly restartChance: number
  /** Starts with an empty namespace, independent of earlier runs. */
  begin(namespace: string): Promise<void>
  /** Resolves with the clients, all connected; the first is the faulty one. */
  open(count: number): Promise<readonly ScenarioBackend[]>
  /** Makes the next call of the faulty client lose its request or reply, or be rejected. */
  arm(random: SeededRandom): Promise<void>
  /** Cancels the armed fault. */
  disarm(): Promise<void>
  /** While down, any call of the faulty client may fail. */
  setDown(isDown: boolean): Promise<void>
  /** Causes an event that clients must not notice, such as a script flush or a replan. Returns its name. */
  shake(random: SeededRandom): Promise<string>
  /** Kills all connections without notifying the clients. */
  killConnections(): Promise<void>
  restart(random: SeededRandom): Promise<void>
  look(): Promise<Snapshot>
  /** Returns the inconsistencies in the stored data. */
  recount(): Promise<readonly string[]>
  /** Closes the clients, even after a failure. Returns the names of other events that occurred. */
  end(): Promise<readonly string[]>
}
