/** Tests the functions that change a named limit inside PostgreSQL: their rules, their lock and the pages they read. */
import type { Client } from 'pg'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { LimitChange, LimitTake, Reply } from '#dist/src/backends/protocol/index.js'
import { changeLimit, parseLimitState } from '#dist/src/backends/shared/named-limit.js'
import { retryUntil } from '../../../support/event.ts'
import { HOUR } from '../../../support/keys.ts'
import { makeTables } from '../../../support/postgres/support.ts'
import { seeds } from '../../../support/seeds.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'

const CHANGE = 'SELECT holdfast.limit_change(1, $1, $2) AS reply'
const TAKE: LimitTake = { kind: 'take', cost: 1 }

let server: PostgresServer
let client: Client
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off', autovacuum: 'off' } })
  await makeTables(server)
  client = await server.connect()
})
afterAll(async () => {
  await client.end()
  await server.stop()
})

async function otherSession(): Promise<Client> {
  const other = await server.connect()
  onTestFinished(() => other.end())
  return other
}

/** Callers that take, and then return with their tickets, settle, leave or vanish. */
class RandomCallers {
  readonly #later: LimitChange[] = []

  constructor(
    private readonly below: (max: number) => number,
    private readonly groups: number,
  ) {}

  next(): LimitChange {
    const { below, groups } = this
    if (below(90) === 0) return below(2) === 0 ? { kind: 'pause', forMs: below(9_000) } : { kind: 'resume' }
    const [returning] = below(4) > 0 ? this.#later.splice(below(9), 1) : []
    // A resend repeats a change.
    if (returning && below(15) === 0) this.#later.push(returning)
    if (returning) return returning
    const take = { ...TAKE, cost: 1 + below(6), skipsWaiters: below(30) === 0 }
    if (below(9) === 0) return take
    return {
      ...take,
      ...(below(5) > 0 && { job: `q/é "${below(1e6)}`, epoch: 1.8e15 + below(9) }),
      isUrgent: below(9) === 0,
      maxWaitMs: below(5) === 0 ? below(9_000) : Number.POSITIVE_INFINITY,
      waiter: { order: 9 + below(2), groups: [2 + below(groups), 1_000 + below(groups)], flow: below(3) },
    }
  }

  onReply(changes: readonly LimitChange[], { results }: Reply<'limit.change'>): void {
    const { below } = this
    for (const [index, { at, waitMs, ticket }] of results.entries()) {
      const take = changes[index]
      if (take?.kind !== 'take' || below(40) === 0) continue
      const reason = { isGone: below(2) === 0, isCancelled: below(3) === 0 }
      if (waitMs === 0) this.#later.push({ kind: 'settle', grantedAt: at, cost: take.cost, actual: below(7) })
      else if (ticket && below(5) === 0) this.#later.push({ kind: 'leave', ticket, job: take.job ?? '', ...reason })
      else if (ticket) this.#later.push({ ...take, ticket, epoch: ticket.epoch + below(2) })
    }
  }
}

const SCENES = [
  { name: 'a few waiters', groups: 3, backlog: 0, limit: 10 },
  { name: 'more groups than a record holds', groups: 90, backlog: 100, limit: 10 },
  { name: 'more waiters than a call wakes', groups: 2, backlog: 450, limit: 900 },
]

it.each(SCENES.flatMap((scene) => seeds(2).map((seed) => ({ ...scene, seed }))))(
  'has the same replies, record and entries as the TypeScript rules with $name (seed $seed)',
  async ({ name, groups, backlog, limit, seed }) => {
    const [random, id] = [new SeededRandom(seed), `${name}:${seed}`]
    const below = (max: number): number => random.integer(0, max - 1)
    const callers = new RandomCallers(below, groups)
    const entries: string[] = []
    let [state, now] = ['', 1.8e12]
    for (let round = 0; round < 120; round += 1) {
      // The clock sometimes goes back.
      now += below(25) === 0 ? below(10 ** (4 + below(4))) : 10 * below(90) - 100
      const defined = [
        { limit: below(30) === 0 ? 4 : limit, perMs: below(20) === 0 ? 3_000 : 2_000 },
        { limit: 7 * limit, perMs: 20_000 },
      ]
      const windows = defined.slice(0, round > 0 && below(5) === 0 ? below(2) : 2)
      const changes = Array.from({ length: round === 0 ? backlog : below(7) }, () => callers.next())
      if (round === 0) changes.splice(0, 0, { ...TAKE, cost: limit })
      const request = { id, windows, changes, resend: below(9) === 0 }
      const { rows } = await client.query(
        'SELECT reply, state, expires_at::float8 FROM holdfast.limit_apply(1, $1, $2, $3, $4)',
        [id, parseLimitState(state), request, now],
      )
      const { state: next, expiresAt, ...reply } = changeLimit(state, request, now, entries)
      expect(rows, `round ${round}`).toEqual([{ reply, state: parseLimitState(next), expires_at: expiresAt }])
      const stored = await client.query('SELECT entry FROM holdfast.limit_waiter WHERE id = $1 ORDER BY entry', [id])
      expect(stored.rows.map(({ entry }) => entry)).toEqual(entries)
      state = next
      callers.onReply(changes, reply)
    }
  },
)

it.each(['updates', 'creates'])('counts the grant of an older worker that %s the row meanwhile', async (id) => {
  const older = await otherSession()
  const request = { id, windows: [{ limit: 2, perMs: HOUR }], changes: [TAKE, TAKE] }
  if (id === 'updates') await client.query(CHANGE, [id, { ...request, changes: [] }])
  const { state, expiresAt } = changeLimit(null, { ...request, changes: [TAKE] }, Date.now())
  await older.query('BEGIN')
  await older.query(
    'INSERT INTO holdfast.named_limit VALUES (1, $1, $2, $3) ON CONFLICT (namespace_id, id) DO UPDATE SET state = $3',
    [id, expiresAt, state],
  )
  const take = async (): Promise<boolean[]> => {
    const reply: Reply<'limit.change'> = (await client.query(CHANGE, [id, request])).rows[0].reply
    return reply.results.map(({ waitMs }) => waitMs === 0)
  }
  const granted = take()
  await retryUntil(async () => (await server.query('SELECT FROM pg_locks WHERE NOT granted'))[0], 'the take waits')
  await older.query('COMMIT')
  expect(await granted).toEqual([true, false])
  expect(await take()).toEqual([false, false])
})

it('reads at most ten times the usual pages per take during 1,200 takes under an old snapshot', async () => {
  // A busy key has a full log, so few versions of its row fit a page.
  const request = { id: 'busy:', windows: [{ limit: 1e6, perMs: 64 * HOUR }], changes: [TAKE] }
  let state = ''
  for (let hours = 63; hours > 0; hours -= 1) state = changeLimit(state, request, Date.now() - hours * HOUR).state
  await client.query('INSERT INTO holdfast.named_limit VALUES (1, $1, 0, $2)', [request.id, state])
  const pagesOf = async (takes: number): Promise<number[]> => {
    const pages: number[] = []
    while (pages.length < takes) {
      const { rows } = await client.query(`EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) ${CHANGE}`, [request.id, request])
      const { Plan: plan } = rows[0]['QUERY PLAN'][0]
      pages.push(plan['Shared Hit Blocks'] + plan['Shared Read Blocks'])
    }
    return pages
  }
  const median = (pages: number[]): number => pages.toSorted((a, b) => a - b)[pages.length >> 1] ?? Number.NaN
  const usual = median(await pagesOf(20))
  await (await otherSession()).query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1')
  const pages = await pagesOf(1_200)
  expect(median(pages.slice(-60))).toBeLessThanOrEqual(2 * usual)
  // The take that starts a new page adds an entry to the primary key, whose uniqueness check reads every version.
  expect(pages.reduce((sum, each) => sum + each) / pages.length).toBeLessThanOrEqual(10 * usual)
})
