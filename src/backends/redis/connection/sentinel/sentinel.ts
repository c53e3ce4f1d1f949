/** Asks one Sentinel for the primary. The connection is opened on demand. */
import { HoldfastError } from '../../../../core/errors.ts'
import { isLookupPending } from '../../../shared/host-lookup.ts'
import { Connection } from '../connection.ts'
import { closed, replyWordOf } from '../errors.ts'
import { addressOf, type Endpoint, type RedisLocation } from '../location.ts'
import type { RedisReply } from '../servers.ts'
import type { Target, Wiring } from '../wiring.ts'
import { type Answer, NO_EPOCH } from './choose-primary.ts'

/** The pauses after a name server did not answer. Each such lookup blocks the application's own for many seconds. */
const LOOKUP_PAUSE_MS = 30_000
const LOOKUP_PAUSE_MAX_MS = 600_000

export class Sentinel {
  private readonly target: Target
  private readonly primaryName: string
  private connection: Connection | undefined
  private id: Promise<RedisReply> | undefined
  private opening: Promise<void> | undefined
  private requestsInFlight = 0
  private requestsLeft = 0
  private pausedUntil = Number.NEGATIVE_INFINITY
  private pauseMs = LOOKUP_PAUSE_MS
  private isClosed = false

  constructor(
    private readonly endpoint: Endpoint,
    { driver }: RedisLocation,
    private readonly wiring: Wiring,
    private readonly requestsPerConnection: number,
  ) {
    const { sentinelUsername: username, sentinelPassword: password, sentinelTLS: tls, family } = driver
    this.primaryName = driver.name ?? ''
    this.target = {
      server: addressOf(endpoint),
      driver: { ...endpoint, tls, family },
      login: () => ({ username, password }),
      database: 0,
    }
  }

  /** True for a while after the Sentinel's name got no answer. It should then be asked only if no other answers. */
  get isPaused(): boolean {
    return this.wiring.clock.monotonic() < this.pausedUntil
  }

  /** Rejects if the Sentinel does not answer in time, or does not know the primary. */
  async ask(knownEpoch: number): Promise<Answer> {
    this.requestsInFlight += 1
    try {
      const connection = await this.connect()
      this.requestsLeft -= 1
      this.id ??= connection.send('SENTINEL', ['MYID']).catch(nullIfRefused)
      // MASTER shows the old address until a failover has ended, but already the new epoch. The address therefore comes
      // from the second command. In this order, an old address never gets a new epoch.
      const [id, state, address] = await Promise.all([
        this.id,
        connection.send('SENTINEL', ['MASTER', this.primaryName]).catch(nullIfRefused),
        connection.send('SENTINEL', ['GET-MASTER-ADDR-BY-NAME', this.primaryName]),
      ])
      if (!Array.isArray(address)) throw new Error(`${this.target.server} monitors no primary with this name`)
      const fields = readFields(state)
      const answer = { ...answerOf(String(address[0]), String(address[1]), fields), sentinelId: id?.toString() }
      if (answer.epoch <= knownEpoch) return answer
      // Until a failover has ended, the old primary is in the reply of MASTER. It is then among the replicas.
      const replicas = await connection.send('SENTINEL', ['REPLICAS', this.primaryName]).catch(nullIfRefused)
      const servers = [fields, ...(Array.isArray(replicas) ? replicas.map(readFields) : [])]
      return { ...answer, servers: servers.map(addressIn) }
    } catch (error) {
      this.requestsLeft = 0
      throw this.withoutAdvice(error)
    } finally {
      this.requestsInFlight -= 1
      if (this.requestsLeft <= 0) this.disconnect()
    }
  }

  /** Closes the connection once it is idle. Behind a load balancer, the next one can reach a better Sentinel. */
  disconnect(): void {
    this.requestsLeft = 0
    if (this.requestsInFlight === 0) this.connection?.drop()
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.connection?.drop()
    await this.connection?.ended
  }

  private async connect(): Promise<Connection> {
    if (this.isClosed) throw closed(this.target.server)
    if (this.connection === undefined || (this.opening === undefined && !this.connection.isOpen)) {
      this.connection = new Connection(this.target, this.wiring)
      this.requestsLeft = this.requestsPerConnection
      this.id = undefined
      this.opening = this.open(this.connection)
    }
    const { connection } = this
    await this.opening
    return connection
  }

  private async open(connection: Connection): Promise<void> {
    try {
      await connection.openWithoutHandshake()
      this.pausedUntil = Number.NEGATIVE_INFINITY
      this.pauseMs = LOOKUP_PAUSE_MS
    } catch (error) {
      if (isLookupPending(this.endpoint.host) && !this.isPaused) {
        this.pausedUntil = this.wiring.clock.monotonic() + this.pauseMs
        this.pauseMs = Math.min(2 * this.pauseMs, LOOKUP_PAUSE_MAX_MS)
      }
      throw error
    } finally {
      this.opening = undefined
    }
  }

  /** The advice for an error reply is about the primary's URL, so it would mislead. */
  private withoutAdvice(error: unknown): unknown {
    const isReply = error instanceof HoldfastError && replyWordOf(error) !== undefined
    return isReply ? new Error(`${this.target.server} replied ${error.details.said}`) : error
  }
}

/** `state` has the fields of MASTER, which can still describe the previous primary. */
function answerOf(host: string, port: string, state: ReadonlyMap<string, string>): Answer {
  const epoch = Number(state.get('config-epoch'))
  const isAboutHost = state.get('ip') === host && state.get('port') === port
  const health = isAboutHost ? healthOf(state) : 'unknown'
  return { host, port: Number(port), epoch: Number.isInteger(epoch) ? epoch : NO_EPOCH, health }
}

/** The role counts only once the Sentinel has read the server's INFO, which also provides the run id. */
function healthOf(state: ReadonlyMap<string, string>): Answer['health'] {
  if (state.get('flags')?.includes('s_down')) return 'down'
  const isPrimary = state.get('flags') === 'master' && state.get('role-reported') === 'master'
  return isPrimary && state.get('runid') ? 'up' : 'unknown'
}

const addressIn = (fields: ReadonlyMap<string, string>): string =>
  addressOf({ host: fields.get('ip') ?? '', port: Number(fields.get('port')) })

function readFields(reply: RedisReply): ReadonlyMap<string, string> {
  const words = Array.isArray(reply) ? reply.map(String) : []
  return new Map(words.flatMap((name, index) => (index % 2 === 0 ? [[name, words[index + 1] ?? '']] : [])))
}

/** A Sentinel user may be allowed to ask only for the address. */
function nullIfRefused(error: unknown): null {
  if (replyWordOf(error) === undefined) throw error
  return null
}
