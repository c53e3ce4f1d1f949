/**
 * Follows the primary that the Sentinels report, for all connections of one client. A replaced primary keeps accepting
 * writes until a Sentinel demotes it, and then discards them. The client must therefore leave it without waiting for an
 * error.
 *
 * The watch asks every Sentinel, because one that is cut off together with the old primary never learns of the failover.
 * It polls, because a subscription needs another permission and can miss its only message.
 */
import type { TimerHandle } from '../../../../core/clock.ts'
import { HoldfastError } from '../../../../core/errors.ts'
import { isError } from '../../../../core/values/type-checks.ts'
import { cannotConnect } from '../errors.ts'
import { addressOf, type Endpoint, type RedisLocation, translated } from '../location.ts'
import type { Locator, Target, Wiring } from '../wiring.ts'
import { type Answer, type ConnectionState, choosePrimary, hasMajority, isSameAddress } from './choose-primary.ts'
import { Sentinel } from './sentinel.ts'
import { UnlistedSentinels } from './unlisted-sentinels.ts'

/** How often each Sentinel is asked. The requests to different Sentinels are spread over this interval. */
const POLL_MS = 1_000
/** After this long without a request, the primary may have been replaced unnoticed. */
const STALE_MS = 1_500
/** How long a check of all Sentinels waits for slow ones, as a fraction of the call timeout. Late answers still count. */
const CHECK_SHARE = 1 / 4
/** A single address is often a load balancer, so new connections are the only way to hear the other Sentinels. */
const SINGLE_ADDRESS_REQUESTS = 5

type Purpose = 'lookUp' | 'confirm'

export class SentinelWatch {
  /** For the connection that runs scripts. It opens only after a check of all Sentinels. */
  readonly checked: Locator
  /** For connections that only receive hints. Their failures do not count against the primary. */
  readonly unchecked: Locator
  private readonly server: string
  private readonly listed: readonly Sentinel[]
  private readonly unlisted: UnlistedSentinels
  private primary: Answer | null = null
  /** Aborted when the primary is replaced, which ends all connections to it. */
  private replacement = new AbortController()
  private askedAt = Number.NEGATIVE_INFINITY
  private check: Promise<void> | null = null
  private timer: TimerHandle = null
  private isClosed = false

  constructor(
    private readonly location: RedisLocation,
    private readonly wiring: Wiring,
  ) {
    const { endpoints, driver } = location
    const isPolling = !wiring.isMostlyIdle
    this.server = `${driver.name} (by Sentinel ${endpoints.map(addressOf).join(', ')})`
    const pollsPerConnection = endpoints.length === 1 ? SINGLE_ADDRESS_REQUESTS : Number.POSITIVE_INFINITY
    const create = (at: Endpoint): Sentinel => new Sentinel(at, location, wiring, isPolling ? pollsPerConnection : 1)
    this.listed = endpoints.map(create)
    this.unlisted = new UnlistedSentinels(location, create)
    this.checked = { server: this.server, locate: (failed) => this.lookUp(failed) }
    this.unchecked = { server: this.server, locate: async () => this.target() }
    if (isPolling) this.pollLater(0)
  }

  /**
   * Guards a call that was just sent. If the Sentinels have not been asked recently, as after a blocked event loop, the
   * reply waits for their answers. The call itself is not delayed, so a slow Sentinel cannot make a lease expire.
   */
  confirm<T>(reply: Promise<T>): Promise<T> {
    const check = this.checkIfStale()
    // @guard sentinel-confirms-after-pause
    if (check === null) return reply
    const { signal } = this.replacement
    return Promise.all([reply, check]).then(([result]) => {
      if (!signal.aborted) return result
      const message = `Redis at ${this.server}: the primary was replaced while a command was in flight`
      throw new HoldfastError('STORE_UNAVAILABLE', message, { details: { outcome: 'unknown', server: this.server } })
    })
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.wiring.timers.clear(this.timer)
    await Promise.all(this.all.map((sentinel) => sentinel.close()))
  }

  private get isAnyListedAnswering(): boolean {
    return this.listed.some(({ answer }) => answer !== null)
  }

  private get all(): readonly Sentinel[] {
    return [...this.listed, ...this.unlisted.all]
  }

  /** The silent listed Sentinels still count, so that a single unlisted one that is behind is no majority. */
  private get voters(): readonly Sentinel[] {
    return this.isAnyListedAnswering ? this.listed : this.all
  }

  private async lookUp(failed: Target | undefined): Promise<Target> {
    if (failed !== undefined) for (const sentinel of this.all) sentinel.disconnect()
    await this.askAll('lookUp')
    // A client that reaches no Sentinel may be cut off together with a replaced primary.
    if (this.voters.every(({ answer }) => answer === null)) throw this.noAnswer()
    this.choose(failed?.replaced === this.replacement.signal ? 'failed' : 'lost')
    return this.target()
  }

  private noAnswer(): HoldfastError {
    const reasons = new Set(this.listed.flatMap(({ error }) => (isError(error) ? error.message : [])))
    const reason = [...reasons].join('; ') || 'none answered in time'
    return cannotConnect(this.server, new Error(`no Sentinel named the primary (${reason})`))
  }

  private target(): Target {
    if (this.primary === null) throw this.noAnswer()
    const { driver, username, password, database, login = () => ({ username, password }) } = this.location
    const { keepAlive, tls, enableTLSForSentinelMode } = driver
    const options = { ...translated(this.primary, driver), keepAlive, ...(enableTLSForSentinelMode ? { tls } : {}) }
    return { server: this.server, login, database, driver: options, replaced: this.replacement.signal }
  }

  private pollLater(index: number): void {
    const { timers, clock } = this.wiring
    const poll = (): void => {
      const unlisted = index === 0 && !this.isAnyListedAnswering ? this.unlisted.all : []
      if (this.checkIfStale() === null)
        for (const sentinel of [...this.listed.slice(index, index + 1), ...unlisted]) void this.ask(sentinel)
      this.askedAt = clock.monotonic()
      this.pollLater((index + 1) % this.listed.length)
    }
    this.timer = timers.set(poll, POLL_MS / this.listed.length, true)
  }

  /** Returns the check that is in flight, if there is one. */
  private checkIfStale(): Promise<void> | null {
    if (this.isClosed || this.wiring.clock.monotonic() - this.askedAt < STALE_MS) return this.check
    const check = this.askAll('confirm').then(() => {
      if (this.check === check) this.check = null
    })
    this.check = check
    return check
  }

  private async askAll(purpose: Purpose): Promise<void> {
    await this.askEach(this.listed, purpose)
    if (!this.isAnyListedAnswering) await this.askEach(this.unlisted.all, purpose)
  }

  /**
   * Resolves when a majority has confirmed the primary, when every request has ended, or after a short wait. A
   * confirmation does not wait for Sentinels whose last request failed, because they would delay every call after a pause.
   */
  private askEach(sentinels: readonly Sentinel[], purpose: Purpose): Promise<void> {
    const { timers, clock, callTimeoutMs } = this.wiring
    this.askedAt = clock.monotonic()
    return new Promise((resolve) => {
      // After a blocked event loop, the timer fires before the answers that arrived in time are read.
      const timer = timers.set(() => timers.defer(resolve), callTimeoutMs * CHECK_SHARE)
      const received: (Answer | null)[] = sentinels.map(() => null)
      const awaited = new Set(sentinels.filter(({ error }) => purpose === 'lookUp' || error === undefined))
      const isUrgent = purpose === 'lookUp' && this.voters.every(({ answer }) => answer === null)
      const resolveIfDone = (): void => {
        const primary = this.primary ?? choosePrimary(null, received, 'lost')
        if (awaited.size > 0 && (primary === null || !hasMajority(primary, received))) return
        timers.clear(timer)
        resolve()
      }
      for (const [index, sentinel] of sentinels.entries())
        void this.ask(sentinel, isUrgent).then((answer) => {
          received[index] = answer
          awaited.delete(sentinel)
          resolveIfDone()
        })
      resolveIfDone()
    })
  }

  private async ask(sentinel: Sentinel, isUrgent = false): Promise<Answer | null> {
    if (sentinel.isPaused && !isUrgent) return null
    const answer = await sentinel.ask(this.primary?.epoch ?? 0)
    if (this.isAnyListedAnswering) this.unlisted.standDown()
    // @guard sentinel-follows-failover
    if (this.primary !== null) this.choose('open')
    return answer
  }

  private choose(state: ConnectionState): void {
    const { primary: previous, replacement, voters } = this
    const answers = voters.map(({ answer }) => answer)
    this.primary = choosePrimary(previous, answers, state)
    if (this.primary !== null && !this.isClosed) this.unlisted.learnFrom(voters, this.primary)
    if (previous === null || this.primary === null || isSameAddress(previous, this.primary)) return
    this.replacement = new AbortController()
    replacement.abort()
  }
}
