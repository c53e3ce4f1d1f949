/** Tests parsing of INFO and CONFIG GET, and which servers are rejected or cause a warning. */
import { describe, expect, test } from 'vitest'
import {
  checkVersion,
  isSameServer,
  readReport,
  type ServerReport,
  weakest,
} from '#dist/src/backends/redis/connection/server-facts.js'
import { checkSettings, SettingsCheck } from '#dist/src/backends/redis/connection/settings-check.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'

// Guarantees: D1.

const INFO = {
  redis_version: '7.2.4',
  run_id: 'r1',
  role: 'master',
  master_replid: 'm1',
  loading: '0',
  maxmemory: '0',
  maxmemory_policy: 'noeviction',
  aof_enabled: '1',
  cluster_enabled: '0',
}

function report(fields: Partial<Record<string, string>> = {}, fsync = 'always'): ServerReport {
  const lines = Object.entries({ ...INFO, ...fields }).map(([name, value]) => `${name}:${value}`)
  const reply = ['# Server', ...lines, ''].join('\r\n')
  return readReport(Buffer.from(reply), [Buffer.from('appendfsync'), Buffer.from(fsync)])
}

describe('a server report', () => {
  test('is parsed from INFO and CONFIG GET', () => {
    expect(report()).toEqual({
      compatibleVersion: '7.2.4',
      runId: 'r1',
      replicationId: 'm1',
      isPrimary: true,
      isLoading: false,
      maxmemory: 0,
      facts: {
        version: '7.2.4',
        isCluster: false,
        maxmemoryPolicy: 'noeviction',
        isAofEnabled: true,
        appendFsync: 'always',
      },
    })
    expect(report({ role: 'slave', loading: '1', maxmemory: '8388608' })).toMatchObject({
      isPrimary: false,
      isLoading: true,
      maxmemory: 8_388_608,
    })
    expect(report({ role: '' }).isPrimary).toBe(true)
    expect(report({ valkey_version: '8.1.0' }).facts.version).toBe('8.1.0')
  })

  test("has appendfsync 'unknown' if CONFIG is denied", () => {
    expect(readReport(Buffer.from(''), null).facts.appendFsync).toBe('unknown')
    expect(readReport(Buffer.from(''), []).facts.appendFsync).toBe('unknown')
  })

  test('detects a different run id or replication id', () => {
    expect(isSameServer(report(), report())).toBe(true)
    expect(isSameServer(report(), report({ run_id: 'r2' }))).toBe(false)
    expect(isSameServer(report(), report({ master_replid: 'm2' }))).toBe(false)
  })

  test.each(['6.2.14', '', '5.0'])('is rejected for version %j', (redis_version) => {
    expect(() => checkVersion(report({ redis_version }), 'h:1')).toThrow(
      expect.objectContaining({
        code: 'UNSUPPORTED',
        details: { outcome: 'refused', code: 'SERVER_VERSION', server: 'h:1' },
      }),
    )
  })

  test.each(['7.0.0', '7.2.4', '10.1.0'])('is accepted for version %s', (redis_version) => {
    expect(() => checkVersion(report({ redis_version }), 'h:1')).not.toThrow()
  })
})

describe('the facts of several nodes', () => {
  test('are the weakest guarantees of all nodes', () => {
    const nodes = [
      report({ redis_version: '7.10.0', cluster_enabled: '1' }),
      report(
        { redis_version: '7.9.0', cluster_enabled: '1', aof_enabled: '0', maxmemory_policy: 'allkeys-lru' },
        'everysec',
      ),
    ]
    expect(weakest(nodes, 2)).toEqual({
      version: '7.9.0',
      isCluster: true,
      maxmemoryPolicy: 'allkeys-lru',
      isAofEnabled: false,
      appendFsync: 'everysec',
      waitReplicas: 2,
    })
  })

  test('name a host only if all nodes share it', () => {
    const [here, there] = [report({ os: 'Amazon MemoryDB' }), report()]
    expect(weakest([here, here, here], 0).host).toBe('MemoryDB')
    expect(weakest([here, there], 0)).not.toHaveProperty('host')
  })

  test('assume the worst if there are no nodes', () => {
    expect(weakest([], 0)).toMatchObject({ isAofEnabled: false, appendFsync: 'unknown' })
  })
})

describe('settings', () => {
  const check = (fields: Partial<Record<string, string>>, url = 'redis://h'): unknown[] => {
    const codes: unknown[] = []
    checkSettings([report(fields)], parseRedisUrl(url), ({ code }) => codes.push(code))
    return codes
  }

  test('cause no warning if they cannot lose jobs', () => {
    expect(check({})).toEqual([])
    expect(check({ maxmemory: '1000' })).toEqual([])
    expect(check({ maxmemory_policy: 'allkeys-lru' })).toEqual([])
  })

  test('are rejected if they can evict jobs, unless allowEviction is set', () => {
    const fields = { maxmemory: '1000', maxmemory_policy: 'allkeys-lfu' }
    expect(() => check(fields)).toThrow(
      expect.objectContaining({ code: 'UNSUPPORTED', details: expect.objectContaining({ code: 'EVICTION_POLICY' }) }),
    )
    expect(check(fields, 'redis://h?allowEviction=true')).toEqual(['EVICTION_POLICY'])
  })

  test('are rejected if any node can evict jobs, also behind a node that evicts only keys with a TTL', () => {
    const nodes = ['volatile-lru', 'allkeys-lru'].map((maxmemory_policy) =>
      report({ maxmemory: '1000', cluster_enabled: '1', maxmemory_policy }),
    )
    expect(() => checkSettings(nodes, parseRedisUrl('redis+cluster://h'), () => {})).toThrow('allkeys-lru')
    expect(weakest(nodes, 0).maxmemoryPolicy).toBe('allkeys-lru')
  })

  test('cause a warning if they evict only keys with a TTL', () => {
    expect(check({ maxmemory: '1000', maxmemory_policy: 'volatile-lru' })).toEqual(['EVICTION_POLICY'])
  })

  test('cause a warning without AOF, unless the host provides durability', () => {
    expect(check({ aof_enabled: '0' })).toEqual(['NO_PERSISTENCE'])
    expect(check({ aof_enabled: '0', os: 'Amazon ElastiCache' })).toEqual(['NO_PERSISTENCE'])
    expect(check({ aof_enabled: '0', os: 'Amazon MemoryDB' })).toEqual([])
    expect(check({ aof_enabled: '0', os: 'Amazon ElastiCache' }, 'redis://h?durability=replicated')).toEqual([])
  })

  test("cause a warning with 'appendfsync no'", () => {
    const messages: string[] = []
    checkSettings([report({}, 'no')], parseRedisUrl('redis://h'), ({ code }, text) => messages.push(`${code} ${text}`))
    expect(messages).toEqual([expect.stringMatching(/^NO_PERSISTENCE .*set 'appendfsync always'/)])
  })

  const PROMOTED = { run_id: 'r2', master_replid: 'm2', master_replid2: 'm1' }
  test.each([
    ['a failover', PROMOTED, '', true],
    ['a failover with waitReplicas', PROMOTED, '?waitReplicas=1', false],
    ['a failover of a replicated service', PROMOTED, '?durability=replicated', false],
    ['a restart with waitReplicas', { run_id: 'r2' }, '?waitReplicas=1', true],
    ['a restart of a service that syncs each write', { run_id: 'r2' }, '?durability=always', false],
    ['the first connection of a replica', { master_replid: 'm2', master_replid2: '0000' }, '', false],
  ])('decide whether writes may be lost after %s', (_, fields, parameters, isLossy) => {
    const codes: unknown[] = []
    const settings = new SettingsCheck(parseRedisUrl(`redis://h${parameters}`), ({ code }) => codes.push(code))
    settings.afterHandshake('h', report({}, 'everysec'))
    settings.onOpen([report({}, 'everysec')])
    for (const _reconnect of [1, 2]) settings.afterHandshake('h', report(fields, 'everysec'))
    expect(codes).toEqual(isLossy ? ['WRITES_MAY_BE_LOST'] : [])
  })

  test("are rejected if the topology differs from the URL's", () => {
    expect(() => check({ cluster_enabled: '1' })).toThrow(/redis\+cluster/)
    expect(() => check({}, 'redis+cluster://h')).toThrow(/not a Cluster/)
    expect(check({ cluster_enabled: '1' }, 'redis+cluster://h')).toEqual([])
  })
})
