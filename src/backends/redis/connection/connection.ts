/**
 * One socket to one server, from handshake to close. It never reconnects: `ReconnectingConnection` opens a new one. No
 * command is ever sent twice, and a late reply cannot be matched to another call. Commands that are in flight when the
 * socket closes are rejected.
 *
 * States: opening (only the handshake is sent) → open → ended. `drop` and `reset` end it from any state.
 */
import { Redis, type RedisOptions } from 'ioredis'
import type { TimerHandle } from '../../../core/clock.ts'
import { HoldfastError } from '../../../core/errors.ts'
import { Deadlines } from '../../../core/time/deadlines.ts'
import type { ConnectLimit } from '../../shared/connect-limit.ts'
import { isLoginTimeout, type Login, readInTime } from '../../shared/login.ts'
import { resetSocket } from '../../shared/reset-socket.ts'
import { Transfers } from '../../shared/transfers.ts'
import { coalesced } from '../coalesced.ts'
import { bytesReadBy, sendCommand } from './command.ts'
import { connectorOf } from './connectors.ts'
import {
  cannotConnect,
  commandError,
  isFinal,
  NO_TLS_HINT,
  notConnected,
  REJECTED_HINT,
  replyError,
  replyWordOf,
  timedOut,
} from './errors.ts'
import { freeJoinedChunks } from './joined-chunks.ts'
import { checkVersion, readReport, type ServerReport } from './server-facts.ts'
import type { RedisArgument, RedisReply } from './servers.ts'
import type { Target, Wiring } from './wiring.ts'

/** The longest wait for the driver to report that a dropped socket has closed. */
const DROP_WAIT_MS = 1000
/**
 * The WAIT timeout as a fraction of the call timeout. A write may wait for an earlier WAIT and then for its own, and
 * must still get its reply in time.
 */
const WAIT_SHARE = 1 / 3

export interface ConnectionOptions {
  /** The time limit for opening, in place of the call timeout. The owner reports failures to it. */
  readonly limit?: ConnectLimit
  readonly onMessage?: ((message: string) => void) | undefined
}

export class Connection {
  /** True if the server accepted the socket, and the handshake then timed out. */
  isSlow = false
  /** Resolves when the socket has closed. */
  readonly ended: Promise<void>
  private readonly redis: Redis
  private readonly limit: ConnectLimit | undefined
  private readonly openMs: number
  private isDropped = false
  /** The root cause of a failure. Later driver errors are only its consequences. */
  private firstError: unknown
  private resolveEnded: () => void = () => {}
  private readonly deadlines: Deadlines
  private readonly transfers: Transfers
  private readonly replicaWaits = new Map<number, () => Promise<number>>()

  constructor(
    private readonly target: Target,
    private readonly wiring: Wiring,
    { limit, onMessage }: ConnectionOptions = {},
  ) {
    this.limit = limit
    this.openMs = limit?.ms ?? wiring.callTimeoutMs
    this.deadlines = new Deadlines(wiring.clock, wiring.timers)
    this.transfers = new Transfers(wiring.clock)
    this.redis = new Redis(driverOptions(target.driver, this.openMs))
    this.ended = new Promise((resolve) => {
      this.resolveEnded = resolve
    })
    this.redis.on('error', (error: unknown) => {
      this.firstError ??= error
    })
    if (onMessage !== undefined) this.redis.on('message', (_channel: string, message: string) => onMessage(message))
    const onReplaced = (): void => {
      this.firstError ??= new Error('the primary was replaced')
      this.reset()
    }
    target.replaced?.addEventListener('abort', onReplaced)
    void this.ended.then(() => target.replaced?.removeEventListener('abort', onReplaced))
    if (target.replaced?.aborted) onReplaced()
    this.redis.on('end', () => {
      this.deadlines.clear()
      this.resolveEnded()
    })
  }

  get isOpen(): boolean {
    return !this.isDropped && this.redis.status === 'ready'
  }

  /**
   * Connects, authenticates, sets the client name and reads the server's INFO. Rejects if the server cannot be used.
   */
  open(acceptsReplica = false): Promise<ServerReport> {
    return this.openWith((login) => this.handshake(login, acceptsReplica))
  }

  /** Connects to a Sentinel, whose user may be denied every command of the handshake. */
  openWithoutHandshake(): Promise<void> {
    return this.openWith(async ({ username, password }) => {
      await this.redis.connect()
      if (!username && !password) return
      // A Sentinel without a password is accepted. The driver's own login would print a warning for each connection.
      await this.send('AUTH', [...(username ? [username] : []), password ?? ''], this.openMs).catch(
        (error: unknown) => {
          if (!isUnknownCommand(error)) throw error
        },
      )
    })
  }

  private async openWith<T>(connect: (login: Login) => Promise<T>): Promise<T> {
    const { timers, clock } = this.wiring
    let timer: TimerHandle = null
    try {
      // Wait one event loop tick, so that the server's last reply is processed first.
      const socketClosed = this.ended.then(() => new Promise<void>((resolve) => timers.defer(resolve)))
      const closed = socketClosed.then((): never => {
        throw new Error('closed')
      })
      closed.catch(() => {})
      const login = await Promise.race([this.readLogin(), closed])
      // The driver would open a socket even after a disconnect.
      if (this.isDropped) throw notConnected(this.target.server)
      timer = timers.set(() => {
        const isWithoutTls = this.redis.options.tls !== undefined && this.redis.status === 'connecting'
        this.firstError ??= timedOut(this.target.server, this.openMs, isWithoutTls ? NO_TLS_HINT : '')
        this.isSlow = this.redis.stream?.connecting === false
        this.drop()
      }, this.openMs)
      const startedAt = clock.monotonic()
      const result = await Promise.race([connect(login), closed])
      this.limit?.succeeded(clock.monotonic() - startedAt)
      return result
    } catch (error) {
      this.drop()
      // The driver reports only that the connection closed. The first error that it emitted is the cause.
      const isServerError = isFinal(error) || replyWordOf(error) !== undefined
      const cause = this.firstError ?? new Error(`the server closed the connection${REJECTED_HINT}`)
      throw cannotConnect(this.target.server, isServerError ? error : cause)
    } finally {
      timers.clear(timer)
    }
  }

  private async readLogin(): Promise<Login> {
    const { passwordLimit, timers } = this.wiring
    const limitMs = passwordLimit.ms
    try {
      // A success does not cap this limit, because a cached token says nothing about the time of its refresh.
      return await readInTime(this.target.login, limitMs, timers)
    } catch (error) {
      if (isLoginTimeout(error)) passwordLimit.failed({ limitMs, isSlow: true })
      this.firstError ??= error
      throw error
    }
  }

  private async handshake({ username = 'default', password }: Login, acceptsReplica: boolean): Promise<ServerReport> {
    await this.redis.connect()
    freeJoinedChunks(this.redis)
    const { database, server } = this.target
    const login = password === undefined ? [] : ['AUTH', username, password]
    const steps = [
      this.send('HELLO', [2, ...login, 'SETNAME', this.wiring.clientName], this.openMs),
      this.send('INFO', [], this.openMs),
      this.send('CONFIG', ['GET', 'appendfsync'], this.openMs),
      ...(database === 0 ? [] : [this.send('SELECT', [database], this.openMs)]),
    ]
    const [hello, info, fsync, select] = await Promise.allSettled(steps)
    if (hello?.status === 'rejected' && !isUnknownCommand(hello.reason)) throw hello.reason
    if (info?.status !== 'fulfilled') throw missingInfoError(server, info?.reason)
    const report = readReport(info.value, fsync?.status === 'fulfilled' ? fsync.value : null)
    checkVersion(report, server)
    if (hello?.status === 'rejected') throw hello.reason
    if (select?.status === 'rejected') throw missingDatabaseError(database, select.reason)
    if (report.isLoading) throw replyError(new Error('LOADING'), server)
    // @guard redis-rejects-replica
    if (!report.isPrimary && !acceptsReplica) throw replyError(new Error('READONLY role: replica'), server)
    // Replies that were already buffered still arrive after the timeout has dropped the socket.
    if (this.isDropped) throw notConnected(server)
    return report
  }

  /** Sends one command. Rejects with a HoldfastError. A timeout waits for large transfers, and resets the socket. */
  send(name: string, args: readonly RedisArgument[], timeoutMs = this.wiring.callTimeoutMs): Promise<RedisReply> {
    const { server } = this.target
    if (!this.isOpen) return Promise.reject(notConnected(server))
    return new Promise((resolve, reject) => {
      const { redis } = this
      const replied = sendCommand(redis, name, args)
      const isUpload = this.transfers.startUpload(args)
      let bytesRead = bytesReadBy(redis)
      let isSettled = false
      const expire = (): void => {
        if (isSettled) return
        const extensionMs = this.isOpen ? this.transfers.extensionMs(timeoutMs, bytesReadBy(redis) - bytesRead) : 0
        if (extensionMs === 0) {
          this.reset()
          reject(timedOut(server, timeoutMs))
          return
        }
        if (extensionMs === timeoutMs) bytesRead = bytesReadBy(redis)
        deadline = this.deadlines.add(extensionMs, expireSoon)
        this.wiring.slowLink?.extendBy(extensionMs)
      }
      // After the event loop was blocked, the timer fires before a reply that arrived in time is read. Deferring the
      // timeout lets that reply be read first.
      const expireSoon = (): void => this.wiring.timers.defer(expire)
      let deadline = this.deadlines.add(timeoutMs, expireSoon)
      replied.then(
        (reply: RedisReply) => {
          isSettled = true
          this.deadlines.delete(deadline)
          if (isUpload) this.transfers.finishUpload()
          resolve(reply)
        },
        (error: unknown) => {
          isSettled = true
          this.deadlines.delete(deadline)
          if (isUpload) this.transfers.finishUpload()
          const holdfastError = commandError(error, server)
          if (replyWordOf(holdfastError) === 'READONLY') this.drop()
          reject(holdfastError)
        },
      )
    })
  }

  /**
   * Waits until `replicas` replicas have all writes sent so far. Returns how many do, which is fewer after a timeout,
   * and 0 if the connection fails. WAIT blocks the connection, so callers share it. A command is then delayed by at most
   * one WAIT, regardless of the number of callers.
   */
  confirm(replicas: number): Promise<number> {
    let wait = this.replicaWaits.get(replicas)
    if (wait === undefined) {
      const waitMs = Math.ceil(this.wiring.callTimeoutMs * WAIT_SHARE)
      wait = coalesced(() => this.send('WAIT', [replicas, waitMs]).then(Number, () => 0))
      this.replicaWaits.set(replicas, wait)
    }
    return wait()
  }

  /** Like `drop`, but commands that have not reached the server never will. */
  private reset(): void {
    // @guard redis-timeout-resets-socket
    if (!this.isDropped) resetSocket(this.redis.stream)
    this.drop()
  }

  /** Closes the socket immediately, without waiting for replies. */
  drop(): void {
    if (this.isDropped) return
    this.isDropped = true
    this.redis.disconnect()
    const timer = this.wiring.timers.set(() => this.resolveEnded(), DROP_WAIT_MS, true)
    this.redis.once('end', () => this.wiring.timers.clear(timer))
  }
}

/**
 * True for a permanent `ERR` reply, such as that of an old server to HELLO. A server at maxclients also replies `ERR`,
 * but that error is retryable.
 */
function isUnknownCommand(error: unknown): boolean {
  return replyWordOf(error) === 'ERR' && isFinal(error)
}

/** Without INFO, a failover or a server that evicts jobs would go unnoticed, so Holdfast does not connect. */
function missingInfoError(server: string, cause: unknown): unknown {
  const reply = replyWordOf(cause)
  const isDisabled = isUnknownCommand(cause) && String(cause).includes('unknown command')
  if (reply !== 'NOPERM' && !isDisabled) return cause
  const fix = isDisabled ? 'enable the command on the server (see rename-command)' : 'grant +info with ACL SETUSER'
  const message = `Redis at ${server} does not allow INFO, which Holdfast needs to detect failovers and unsafe settings; ${fix}`
  return new HoldfastError('STORE_DENIED', message, { details: { outcome: 'refused', server, reply }, cause })
}

function missingDatabaseError(database: number, cause: unknown): unknown {
  if (replyWordOf(cause) !== 'ERR') return cause
  return new HoldfastError('INVALID_URL', `url: the server has no database ${database}`, {
    details: { field: 'url', outcome: 'refused' },
    cause,
  })
}

/** Disables all of the driver's automatic behaviour: reconnecting, offline queueing and resending. */
function driverOptions(options: RedisOptions, timeoutMs: number): RedisOptions & { replyMapping: 'legacy' } {
  return {
    ...options,
    ...connectorOf(options),
    lazyConnect: true,
    retryStrategy: null,
    enableOfflineQueue: false,
    autoResendUnfulfilledCommands: false,
    autoResubscribe: false,
    maxRetriesPerRequest: 0,
    enableReadyCheck: false,
    disableClientInfo: true,
    protocol: 2,
    replyMapping: 'legacy',
    connectTimeout: timeoutMs,
    // Destroy the socket immediately instead of waiting for the server to close it.
    disconnectTimeout: 0,
  }
}
