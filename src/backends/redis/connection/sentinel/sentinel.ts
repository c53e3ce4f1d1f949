/** Asks one Sentinel for the primary. The connection is opened on demand. */
import { HoldfastError } from '../../../../core/errors.ts'
import { isLookupPending } from '../../../shared/host-lookup.ts'
import type { ReadLogin } from '../../../shared/login.ts'
import { Connection } from '../connection.ts'
import { closed, replyWordOf } from '../errors.ts'
import { addressOf, type Endpoint, type RedisLocation } from '../location.ts'
import type { RedisReply } from '../servers.ts'
import { type Target, targetOf, type Wiring } from '../wiring.ts'
import { type Answer, NO_EPOCH } from './choose-primary.ts'

/** The pauses after a name server did not answer. Each such lookup blocks the application's own for many seconds. */
const LOOKUP_PAUSE_MS = 30_000
const LOOKUP_PAUSE_MAX_MS = 600_000
/** The other Sentinels are read this often, and whenever their number changes. */
const PEERS_MS = 30_000

/** A Sentinel that another one has reported. */
export interface Peer extends Endpoint {
  readonly id: string
}

export class Sentinel {
  /** Null unless the last request has succeeded. */
  answer: Answer | null = null
  /** The reason why the last request has failed. */
  error: unknown
  /** The other Sentinels of the primary that this one can reach. Empty if its user may not list them. */
  peers: readonly Peer[] = []
  private peersRead = { at: Number.NEGATIVE_INFINITY, count: '0' }
  /** The primary's login, until the Sentinel has asked for a login and has none of its own. */
  private fallbackLogin: ReadLogin | undefined
  private login: ReadLogin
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
    private readonly endpoint: Endpoint | Peer,
    location: RedisLocation,
    private readonly wiring: Wiring,
    private readonly requestsPerConnection: number,
  ) {
    const { driver } = location
    const { sentinelUsername: username, sentinelPassword: password, sentinelTLS: tls, family } = driver
    this.primaryName = driver.name ?? ''
    this.login = () => ({ username, password })
    // A password that reaches the primary only over TLS must not be sent in plain text.
    const isLessSecure = driver.enableTLSForSentinelMode && tls === undefined
    if (!username && !password && !isLessSecure) this.fallbackLogin = targetOf(location).login
    this.target = {
      server: addressOf(endpoint),
      driver: { host: endpoint.host, port: endpoint.port, tls, family },
      login: () => this.login(),
      database: 0,
    }
  }

  /** True for a while after the Sentinel's name got no answer. It should then be asked only if no other answers. */
  get isPaused(): boolean {
    return this.wiring.clock.monotonic() < this.pausedUntil
  }

  /** Returns null if the Sentinel does not answer in time, or does not know the primary. */
  async ask(knownEpoch: number): Promise<Answer | null> {
    try {
      this.answer = await this.request(knownEpoch)
      this.error = undefined
    } catch (error) {
      if (replyWordOf(error) === 'NOAUTH' && this.fallbackLogin !== undefined) {
        this.login = this.fallbackLogin
        this.fallbackLogin = undefined
        this.connection?.drop()
        return this.ask(knownEpoch)
      }
      this.answer = null
      this.error = this.withOwnAdvice(error)
    }
    return this.answer
  }

  private async request(knownEpoch: number): Promise<Answer> {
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
      // The address of a Sentinel that has gone can be given to the Sentinel of another deployment.
      if ('id' in this.endpoint && id?.toString() !== this.endpoint.id) throw new Error('it is another Sentinel now')
      const fields = readFields(state)
      await this.readPeers(connection, fields.get('num-other-sentinels') ?? '0')
      const answer = { ...answerOf(String(address[0]), String(address[1]), fields), sentinelId: id?.toString() }
      if (answer.epoch <= knownEpoch) return answer
      // Until a failover has ended, the old primary is in the reply of MASTER. It is then among the replicas.
      const replicas = await connection.send('SENTINEL', ['REPLICAS', this.primaryName]).catch(nullIfRefused)
      const servers = [fields, ...(Array.isArray(replicas) ? replicas.map(readFields) : [])]
      return { ...answer, servers: servers.map(endpointIn).map(addressOf) }
    } catch (error) {
      this.requestsLeft = 0
      throw error
    } finally {
      this.requestsInFlight -= 1
      if (this.requestsLeft <= 0) this.disconnect()
    }
  }

  private async readPeers(connection: Connection, count: string): Promise<void> {
    const at = this.wiring.clock.monotonic()
    if (count === '0' || (count === this.peersRead.count && at - this.peersRead.at < PEERS_MS)) return
    const reply = await connection.send('SENTINEL', ['SENTINELS', this.primaryName]).catch(nullIfRefused)
    this.peersRead = { at, count }
    this.peers = (Array.isArray(reply) ? reply.map(readFields) : [])
      .filter((fields) => !fields.get('flags')?.includes('s_down'))
      .map((fields) => ({ ...endpointIn(fields), id: fields.get('runid') ?? '' }))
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
  private withOwnAdvice(error: unknown): unknown {
    const word = replyWordOf(error)
    if (!(error instanceof HoldfastError) || word === undefined) return error
    const advice = word === 'NOAUTH' || word === 'WRONGPASS' ? '; check sentinelUsername and sentinelPassword' : ''
    return new Error(`${this.target.server} replied ${error.details.said}${advice}`)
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

const endpointIn = (fields: ReadonlyMap<string, string>): Endpoint => ({
  host: fields.get('ip') ?? '',
  port: Number(fields.get('port')),
})

function readFields(reply: RedisReply): ReadonlyMap<string, string> {
  const words = Array.isArray(reply) ? reply.map(String) : []
  return new Map(words.flatMap((name, index) => (index % 2 === 0 ? [[name, words[index + 1] ?? '']] : [])))
}

/** A Sentinel user may be allowed to ask only for the address. */
function nullIfRefused(error: unknown): null {
  if (replyWordOf(error) === undefined) throw error
  return null
}
