/** Deploys the current build over the previous release and rolls it back, through Sentinel and through PgBouncer. */
import { describe } from 'vitest'
import { PREVIOUS } from '../../../released/releases.mjs'
import * as postgres from '../../../support/postgres/dump.ts'
import * as redis from '../../../support/redis/stage.ts'
import { RedisSentinels } from '../../../support/servers/redis-sentinel.ts'
import { Stage } from '../../../support/stage.ts'
import type { ChaosStore } from '../../chaos/processes.suite.ts'
import { SETUPS } from '../../servers/deployment.ts'
import { useRelease } from '../../stores/released/use-release.ts'
import { describeDeploys } from '../side-by-side.suite.ts'

/** A busy machine must not cause a failover, in which any release may lose writes. */
const DOWN_AFTER_MS = 600_000

async function sentinel(): Promise<ChaosStore> {
  const group = await RedisSentinels.start({ appendOnly: true, downAfterMs: DOWN_AFTER_MS })
  return {
    url: `redis+sentinel://${group.sentinels.map(({ port }) => `127.0.0.1:${port}`).join(',')}/${group.name}`,
    miscounts: async (namespace) => redis.miscounts(await group.master(), namespace),
    stop: () => group.stop(),
  }
}

async function pgbouncer(): Promise<ChaosStore> {
  const stage = new Stage()
  const { url, server } = await SETUPS.transactionPooler(stage)
  return { url, miscounts: () => postgres.miscounts(server), stop: () => stage.clear() }
}

describe(`release ${PREVIOUS.version} and the current build`, () =>
  describeDeploys(useRelease(PREVIOUS.version), { sentinel, pgbouncer }))
