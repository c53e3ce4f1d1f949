/**
 * Receives notifications on a dedicated connection, and reconnects when it is lost. The connection counts as reliable
 * only after it receives a probe sent from another connection. Behind a transaction pooler, LISTEN succeeds but
 * delivers nothing.
 *
 * States: idle → connecting → listening → (probe received) reliable → (lost) backing off → connecting. Any state can
 * move to closed.
 */
import type { Notification } from 'pg'
import { type TimerHandle, withDeadline } from '../../../core/clock.ts'
import { nonce } from '../../../core/random.ts'
import { backOffMs, type Wiring } from '../connection/wiring.ts'
import { quoted } from '../statement.ts'
import { type Marks, probeOf, saidBy } from './channel.ts'

const BACK_OFF = { baseMs: 50, maxMs: 2000 }
/** The backoff after a probe was not received. Reconnecting is unlikely to help, so it is long. */
const DEAF_BACK_OFF = { baseMs: 10_000, maxMs: 120_000 }
/** The health check interval. A dead connection can still look open at the socket level. */
const ALIVE_EVERY_MS = 10_000
/** A connection that lasts this long resets the backoff. */
const STEADY_MS = 1000

/** The subset of the driver's client that the listener uses. */
export interface ListeningClient {
  connect(): Promise<unknown>
  query(text: string, values?: unknown[]): Promise<{ readonly rowCount: number | null }>
  once(event: 'end', listener: () => void): unknown
  on(event: 'error', listener: (error: Error) => void): unknown
  on(event: 'notification', listener: (message: Notification) => void): unknown
  readonly connection: { readonly stream: { destroy(): unknown } }
}

export interface ListenerOptions {
  readonly server: string
  readonly channel: string
  readonly wiring: Wiring
  /** Creates an unconnected client. With several servers, each attempt uses the next one. */
  makeClient(attempt: number): ListeningClient
  /** Sends a notification on the channel from another connection. */
  say(payload: string): Promise<unknown>
  /** Called when the queues with these marks may have ready jobs. null means any queue. */
  onHint(marks: readonly string[] | null): void
  /** Called when a running job may have been cancelled. */
  onCancelled(): void
  /** Called when a client starts waiting for results, or jobs have finished. */
  onEnds?(said: { readonly waiting: Marks; readonly ended: Marks }): void
  readonly aliveEveryMs?: number
}

export class Listener {
  private readonly options: ListenerOptions
  private client: ListeningClient | undefined
  private life: Promise<void> | undefined
  private isHearing = false
  private isClosed = false
  private isWarned = false
  private onProbe: (nonce: string) => void = () => {}
  private wake: () => void = () => {}

  constructor(options: ListenerOptions) {
    this.options = options
  }

  /** Whether notifications are currently being received. */
  get isReliable(): boolean {
    return this.isHearing
  }

  /** Does nothing if the listener is already started or closed. */
  start(): void {
    if (this.isClosed) return
    this.life ??= this.live()
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.isHearing = false
    this.client?.connection.stream.destroy()
    this.wake()
    await this.life
  }

  private async live(): Promise<void> {
    const { clock, random } = this.options.wiring
    let [failures, deafness] = [0, 0]
    for (let attempt = 0; !this.isClosed; attempt += 1) {
      const startedAt = clock.monotonic()
      const end = await this.liveOnce(attempt)
      if (this.isClosed) return
      deafness = end === 'deaf' ? deafness + 1 : 0
      if (clock.monotonic() - startedAt > STEADY_MS) failures = 0
      const waitMs =
        end === 'deaf' ? backOffMs(deafness - 1, random, DEAF_BACK_OFF) : backOffMs(failures, random, BACK_OFF)
      failures += 1
      await this.pause(waitMs)
    }
  }

  /** Runs one connection until it is lost or fails the probe. */
  private async liveOnce(attempt: number): Promise<'lost' | 'deaf'> {
    const { wiring, makeClient, onHint, onCancelled } = this.options
    const client = makeClient(attempt)
    this.client = client
    const ended = new Promise<void>((resolve) => {
      client.once('end', () => resolve())
    })
    // Errors surface through the pending operation or the `end` event.
    client.on('error', () => {})
    client.on('notification', ({ channel, payload = '' }) => {
      if (channel === this.options.channel) this.hear(payload)
    })
    try {
      await this.inTime(client.connect(), wiring.limits.connectMs)
      await this.inTime(client.query(`LISTEN ${quoted(this.options.channel)}`), wiring.limits.answerMs)
      // Notifications may have been missed while disconnected, so wake all subscribers.
      onHint(null)
      onCancelled()
      this.options.onEnds?.({ waiting: [], ended: null })
      if (!(await this.hearsOthers(ended))) {
        this.warnOfDeafness()
        return 'deaf'
      }
      this.isHearing = true
      this.isWarned = false
      await this.whileAlive(client, ended)
      return 'lost'
    } catch {
      return 'lost'
    } finally {
      this.isHearing = false
      client.connection.stream.destroy()
      this.client = undefined
    }
  }

  private hear(payload: string): void {
    const said = saidBy(payload)
    if (said.kind === 'probe') this.onProbe(said.nonce)
    else if (said.kind === 'cancelled') this.options.onCancelled()
    else if (said.kind === 'ends') this.options.onEnds?.(said)
    else this.options.onHint(said.marks)
  }

  /** Sends a probe and returns whether it arrived. Rejects if sending fails or the connection is lost. */
  private async hearsOthers(ended: Promise<void>): Promise<boolean> {
    const { say, wiring } = this.options
    const word = nonce(wiring.random)
    const heard = new Promise<boolean>((resolve) => {
      this.onProbe = (said) => {
        if (said === word) resolve(true)
      }
    })
    const lost = ended.then((): never => {
      throw new Error('lost')
    })
    // The timeout must end with the connection, or it would keep the process alive after the store is closed.
    const hearing = this.inTime(Promise.race([heard, lost]), wiring.limits.answerMs).catch(() => false)
    await Promise.race([say(probeOf(word)), lost])
    return Promise.race([lost, hearing])
  }

  private warnOfDeafness(): void {
    if (this.isWarned || this.isClosed) return
    this.isWarned = true
    const { server } = this.options
    const message = `PostgreSQL at ${server}: LISTEN receives no notifications, probably because of a transaction pooler, so idle workers poll; set 'listen=URL' to a direct URL, or set 'listen=off'`
    this.options.wiring.warn({ code: 'LISTEN', server }, message)
  }

  /**
   * Checks periodically that the session is still listening. Returns when the connection ends, and rejects if a check
   * fails.
   */
  private async whileAlive(client: ListeningClient, ended: Promise<void>): Promise<void> {
    const { channel, wiring, aliveEveryMs = ALIVE_EVERY_MS } = this.options
    let isWatched = true
    let hasEnded = false
    void ended.then(() => {
      hasEnded = true
      if (isWatched) this.wake()
    })
    const text = 'SELECT FROM pg_listening_channels() AS channel WHERE channel = $1'
    try {
      for (;;) {
        await this.pause(aliveEveryMs)
        if (hasEnded || this.isClosed) return
        const { rowCount } = await this.inTime(client.query(text, [channel]), wiring.limits.answerMs)
        if (rowCount !== 1) throw new Error('the session is no longer listening')
      }
    } finally {
      isWatched = false
    }
  }

  private inTime<T>(work: Promise<T>, timeoutMs: number): Promise<T> {
    return withDeadline(work, timeoutMs, this.options.wiring.timers, () => new Error('late'))
  }

  /** Sleeps for `waitMs`, or until `wake` is called. */
  private async pause(waitMs: number): Promise<void> {
    const { timers } = this.options.wiring
    let timer: TimerHandle = null
    const woken = new Promise<void>((resolve) => {
      this.wake = resolve
      timer = timers.set(resolve, waitMs, true)
    })
    await woken
    timers.clear(timer)
  }
}
