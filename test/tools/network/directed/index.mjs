// The cases that each arrange one fault, and require one behaviour. A case can return a note with its measurement.
import * as outages from './outages.mjs'
import * as postgres from './postgres.mjs'
import { Violation } from './scene.mjs'
import * as sentinel from './sentinel.mjs'

const ONE_PRIMARY = ['redis', 'postgres']

const directed = (play, ...setups) => ({
  setups,
  async run(scene) {
    try {
      return { broken: [], note: await play(scene) }
    } catch (error) {
      if (!(error instanceof Violation)) throw error
      return { broken: [{ rule: 'expected', violations: [error.message] }] }
    }
  },
})

export const DIRECTED_CASES = {
  'vanished-sessions': directed(postgres.vanishedSessions, 'postgres'),
  'vanished-transaction': directed(postgres.vanishedTransaction, 'postgres'),
  'vanished-during-statement': directed(postgres.vanishedDuringStatement, 'postgres'),
  'failover-during-statement': directed(postgres.failoverDuringStatement, 'postgres-async'),
  'failover-between-statements': directed(postgres.failoverBetweenStatements, 'postgres-async'),
  'pool-failover': directed(postgres.poolFailover, 'postgres-async'),
  'listen-moves': directed(postgres.listenMoves, 'postgres-async'),
  'forgotten-pool': directed(postgres.forgottenPool, 'postgres'),
  'blocked-during-failover': directed(sentinel.blockedDuringFailover, 'sentinel'),
  'planned-failover': directed(sentinel.plannedFailover, 'sentinel', 'sentinel-tls'),
  'split-brain': directed(sentinel.splitBrain, 'sentinel'),
  'stale-sentinel': directed(sentinel.staleSentinel, 'sentinel'),
  'silent-sentinels': directed(sentinel.silentSentinels, 'sentinel'),
  'late-request': directed(outages.lateRequest, ...ONE_PRIMARY, 'redis-tls', 'postgres-tls'),
  'idle-limit': directed(outages.idleLimit, ...ONE_PRIMARY),
  'shutdown-in-partition': directed(outages.shutdownInPartition, ...ONE_PRIMARY),
  'vanished-owner': directed(outages.vanishedOwner, ...ONE_PRIMARY),
}
