/** Renews leases of a PostgreSQL store on one connection of its own: what the lease keeper's thread needs of the store. */
import { Deadlines } from '../../../../core/time/deadlines.ts'
import { RENEWER_OPEN_MS, type Renewer, type RenewerOptions } from '../../../lease/renewer.ts'
import { renew } from '../../../sql/jobs/lease.ts'
import { changeGroups } from '../../../sql/streams/group.ts'
import { targetOfPool } from '../../connection/caller-pool.ts'
import { linkOver, wiringOf } from '../../connection/connect.ts'
import type { PostgresLocation, Target } from '../../connection/location.ts'
import { OwnPool } from '../../connection/own-pool.ts'
import { type DriverTls, driverTls } from '../../connection/tls.ts'
import { Runner } from '../../runner.ts'
import { Statements } from '../../statement.ts'

/** Plain data. */
export interface PostgresPlace {
  readonly kind: 'postgres'
  readonly target: Target
  /** As a caller's pool has it; null: as the target says. */
  readonly tls: DriverTls | null
  readonly isPooled: boolean
  readonly schema: string
}

export async function openPostgresRenewer(place: PostgresPlace, options: RenewerOptions): Promise<Renewer> {
  const { isPooled, schema } = place
  const { login } = options
  const target = {
    ...place.target,
    ...(login === undefined ? {} : { password: async () => (await login()).password ?? '' }),
    applicationName: `${place.target.applicationName} leases`,
  }
  // What the server's settings promise, the main thread has said.
  const wiring = wiringOf({ ...options, namespace: '', warn: () => {}, openDeadlineMs: RENEWER_OPEN_MS })
  const deadlines = new Deadlines(wiring.clock, wiring.timers)
  const tls = place.tls ?? (await driverTls(target.tls))
  const source = new OwnPool({ target, tls, connections: 1, isPlain: isPooled }, wiring, deadlines)
  const link = await linkOver({ source, wiring, deadlines, isPooled }, RENEWER_OPEN_MS)
  const statements = new Statements(schema)
  // The scope is the number of a namespace.
  const runnerOf = (ns: number): Runner => new Runner(link, statements, ns)
  return {
    renew: (request, scope) => runnerOf(scope).run(() => renew(request)),
    renewPartitions: (request, scope) => runnerOf(scope).run(() => changeGroups(request)),
    close: () => link.close(),
  }
}

/** null: what leads to the server cannot be said in plain data, or is the caller's pool alone to know. */
export function placeOf(location: PostgresLocation, isPooled: boolean): PostgresPlace | null {
  const { schema } = location
  if (location.kind === 'url') return { kind: 'postgres', target: location.target, tls: null, isPooled, schema }
  const found = targetOfPool(location.pool)
  return found === null ? null : { kind: 'postgres', ...found, isPooled, schema }
}
