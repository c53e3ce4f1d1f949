/** Static checks of the Lua sources: headers, argument names, forbidden commands, and the catalog. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import {
  loadCatalog,
  loadDependencyCatalog,
  loadEnqueue,
  loadTopicCatalog,
  SCRIPT_NAMES,
} from '#dist/src/lua/catalog.js'
import { Key } from '#dist/src/lua/key-map/keys.js'
import { loadScript, parseScript } from '#dist/src/lua/loader.js'

// Guarantees: D10.

const folder = fileURLToPath(new URL('../../../src/lua/', import.meta.url))
/** Paths without the extension, such as `jobs/ack/finish`. */
const all = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.lua'))
  .map((path) => path.replaceAll('\\', '/').slice(0, -'.lua'.length))
  .sort()
const read = (path: string): string => readFileSync(`${folder}${path}.lua`, 'utf8')
const scripts = all.filter((path) => /^--!/m.test(read(path)))

/** Strips comments and header lines. */
const codeOf = (text: string): string => text.replace(/--[^\n]*/g, '')

const catalog = Object.values(loadCatalog())

const enqueueVariants = [false, true].flatMap((isTopic) =>
  ([{ deduplication: true }, { ordered: 'relay' }, { deduplication: true, ordered: 'client' }] as const).flatMap(
    (variant) => [loadEnqueue(isTopic, variant), loadEnqueue(isTopic, { ...variant, dependencies: 'enqueue' })],
  ),
)

/** The scripts that run when Redis is at maxmemory, and why: they free more than they write, or must not wait. */
const DRAINING: Readonly<Record<string, string>> = {
  archive_close: 'an operator may need to turn the archive on just then; writes one field',
  archive_drop: 'deletes archived values',
  archive_setting: 'an operator may need to turn the archive on just then; writes one short string',
  archive_write: 'replaces values with their compressed form',
  archive_write_plain: 'replaces values with their compressed form',
  backlog_add: 'operators need to see the backlog just then; writes one bounded sample per interval',
  clock_mark: 'a queue that waits for a wrong time could never drain; writes one number',
  clock_repair: 'lets jobs run and finish; updates times in place',
  feed_relay: 'relayed events are trimmed from their queue, and can only be pruned here',
  history_delete: 'removes jobs',
  job_cancel: 'finishes jobs',
  job_claim: 'workers must reach the jobs that fill the memory',
  job_complete: 'finishes jobs, and workers must reach the jobs that fill the memory',
  job_expire: 'lets maintenance remove jobs',
  job_update: 'a handler waits for it, and progress, logs, checkpoints and live output are bounded per running job',
  job_promote: 'lets jobs run and finish',
  job_remove: 'removes jobs',
  job_set_metadata: 'is part of an ack; adds one number to a job',
  job_ack_and_claim: 'finishes jobs, and workers must reach the jobs that fill the memory',
  key_change: 'an operator may need to pause or resume a key just then; writes one record per key',
  key_maintain: 'removes the state of idle keys, and indexes jobs so that workers can reach them',
  key_refund: 'is part of a claim; updates records in place',
  limit_change: 'jobs that wait for a limit must finish; writes one record per key, and one entry per waiter',
  move_mark: 'a full server is a reason to move; writes a few short strings',
  move_slot: 'a full server is a reason to move; writes a few fields',
  outbox_trim: 'removes relayed jobs',
  owner_queues: 'a worker must start on a full server; writes one name per queue',
  owner_record: 'a worker must start on a full server; writes one line per job type',
  queue_expire_deadlines: 'finishes jobs',
  queue_drop: 'deletes the keys of an empty queue',
  queue_feed: 'two fields',
  queue_forget: 'removes a queue from the registry',
  queue_maintain: 'applies retention',
  queue_policy: 'an operator may need it just then; writes a few fields',
  queue_purge: 'removes jobs',
  queue_register: 'a queue must be registered before it is paused or its jobs are moved; writes one name',
  queue_trim: 'removes surplus finished jobs',
  queue_types: 'dead-letters jobs that no worker handles',
  lease_reap: 'ends attempts whose worker is gone',
  lease_renew: 'workers must keep their leases; updates a score in place',
  dependency_due: 'waiting children must make progress; updates counters and times in place',
  dependency_forget: 'lets retention remove jobs',
  dependency_create: 'waiting children poll through it; writes one short member per dependency',
  dependency_notify: 'waiting children must be released or finished',
  dependency_notified: 'one letter in place',
  schedule_confirm: 'removes pending jobs that were enqueued',
  schedule_left: 'updates the score of existing pending jobs',
  sequence_maintain: 'removes receipts, and a sequence without a head could never drain',
  stream_group: 'acknowledged events can be pruned; writes one position per group and partition',
  stream_join: 'removing a group unblocks pruning; writes one line per group',
  stream_leave: 'removes the position of a group',
  stream_create: 'consumers declare a stream before they read or prune it; writes one line per stream',
  stream_drop: 'deletes the keys of a partition',
  stream_forget: 'removes the record of a stream',
  stream_prune: 'removes events',
  topic_change: 'a process declares its topics before it starts workers; writes a few fields',
  topic_repair: 'a partition without a head could never drain',
  topic_register: 'a process declares its topics before it starts workers; writes a few fields and renames keys',
  type_record: 'a worker must start on a full server; writes one field per job type with a hook or a codec',
  wake_push: 'wakes a worker to drain the queue; writes one byte per queue',
  worker_heartbeat: 'operators need to see the workers just then; overwrites one record per worker',
  worker_remove: 'removes workers that have left',
}

describe('the catalog', () => {
  test('lists exactly the script files', () => {
    expect([...SCRIPT_NAMES].sort()).toEqual(scripts.map((path) => basename(path)).sort())
  })

  test('has no two scripts with the same source', () => {
    expect(new Set(catalog.map(({ sha1 }) => sha1)).size).toBe(SCRIPT_NAMES.length)
  })
})

describe('headers', () => {
  test.each(scripts)('%s opens with a description, its keys and its return values', (path) => {
    expect(read(path)).toMatch(/^-- [A-Z](?:.*\n-- )*.*\.\n--\n--! keys.*\n(?:--!.*\n)*--! returns:(?: |\n--! {3})\S/)
  })

  test('counts named and repeated arguments, but not their descriptions', () => {
    const lines = [
      'keys: runs',
      'args:',
      '  limit  the most',
      '         jobs',
      'args per job:',
      '  id',
      '  token',
      'returns: 1',
    ]
    const script = parseScript('mine', lines.map((line) => `--! ${line}\n`).join(''))
    expect(script).toMatchObject({ keys: ['run'], args: ['limit', '...2'] })
  })

  test('rejects a missing script, header or module', () => {
    expect(() => loadScript('no_such')).toThrow(/no_such.lua: there is no such script/)
    expect(() => parseScript('mine', 'return 1')).toThrow(/mine.lua: no 'keys' in the header/)
    const header = '--! keys: meta\n--! returns: OK\n'
    expect(() => parseScript('mine', `${header}require('no_such')\n`)).toThrow(/no_such.lua: there is no such module/)
    expect(parseScript('mine', `${header}return {'OK'}`).keys).toEqual(['meta'])
  })

  test.each(catalog.map((script) => [script.name, script] as const))('%s starts with the shebang', (_name, script) => {
    expect(script.source).toMatch(/^#!lua( flags=[a-z,-]+)?\n/)
  })

  test('exactly the scripts without write commands are flagged no-writes', () => {
    const writes = /'(?:HSET|HSETNX|SET|UNLINK|HDEL|HINCRBY|ZADD|ZREM|ZREMRANGEBYRANK|RPUSH|LTRIM|LSET|DEL|XADD|XTRIM)'/
    for (const { name, source, isWriting } of catalog) expect([name, isWriting]).toEqual([name, writes.test(source)])
  })

  test('exactly the listed scripts run when memory is full', () => {
    const draining = catalog.filter(({ source }) => /^#!lua flags=\S*allow-oom/.test(source)).map(({ name }) => name)
    expect(draining).toEqual(Object.keys(DRAINING))
  })
})

describe('names', () => {
  test.each(scripts)('%s indexes KEYS and ARGV only beyond the named ones', (path) => {
    const [{ keys, args }, code] = [loadScript(basename(path)), codeOf(read(path))]
    const isOpen = (list: readonly string[]): boolean => list.at(-1)?.startsWith('...') ?? false
    if (!isOpen(keys)) expect(code).not.toMatch(/KEYS/)
    if (!isOpen(args)) expect(code).not.toMatch(/ARGV/)
  })

  test.each(all)('%s has no literal index, which means that a name is missing from a header', (path) => {
    expect(codeOf(read(path))).not.toMatch(scripts.includes(path) ? /(?:KEYS|ARGV)\[\d+\]/ : /\bKEYS\b|ARGV\[\d+\]/)
  })
})

describe('commands', () => {
  const KEYLESS = ['TIME']
  /** Variable names that hold a key which was passed to a function or taken from a list. */
  const HANDED_ON = new Set(['closed_key', 'key', 'set', 'hash', 'final.set', ...Object.keys(Key)])

  test.each(all)('%s uses literal commands, and never builds a key from data', (path) => {
    const name = basename(path)
    const code = codeOf(read(path))
    const calls = [...code.matchAll(/redis\.(p?call)\(\s*([^,()]+)(?:,\s*([^,()]+(?:\([^)]*\))?))?/g)]
    for (const [whole, kind, command = '', key = ''] of calls) {
      expect(kind, whole).toBe(name === 'job_add' && command === "'RPUSH'" && key === 'Key.fifo' ? 'pcall' : 'call')
      const isBatch = ['bulk', 'permissions', 'finishing'].includes(name) && command === 'command'
      if (!isBatch) expect(command, whole).toMatch(/^'[A-Z]+'$/)
      if (KEYLESS.includes(command.slice(1, -1))) continue
      const isList =
        (name === 'finishing' && key === 'unpack(keys)') ||
        (name === 'queue_state' && key === 'unpack(SECONDARY_SETS)') ||
        key === 'SETS[source]'
      if (!isList && !HANDED_ON.has(key)) expect(key, whole).toMatch(/^Key\.\w+$/)
    }
    expect(code).not.toContain('hf:')
  })

  test.each(all)('%s uses no slow or version-dependent command', (path) => {
    // A bucket is bounded, because it holds one batch of jobs.
    const code = codeOf(read(path)).replace("'HGETALL', Key.archive_bucket", '')
    expect(code).not.toMatch(
      /cjson|cmsgpack|struct\.|bit\.|math\.random|loadstring|'(?:KEYS|SCAN|HGETALL|HVALS|HKEYS|SMEMBERS|SORT|EVAL|FLUSHALL|FLUSHDB|SELECT|CONFIG)'/,
    )
    // A range must have a computed end or a LIMIT, so that it never reads a whole set or list.
    expect(code).not.toMatch(/'(?:ZRANGE|LRANGE)',\s*[\w.]+,\s*'?0'?,\s*'?-1/)
    for (const [whole] of code.matchAll(/'Z(?:REV)?RANGEBYSCORE'[^)]*\)/g)) expect(whole).toContain("'LIMIT'")
  })
})

test('the loader resolves every directive', () => {
  const variants = [false, true]
    .map(loadDependencyCatalog)
    .flatMap(({ ending, enqueue }) => [...ending.values(), enqueue])
  for (const { name, source } of [...catalog, ...loadTopicCatalog().values(), ...variants, ...enqueueVariants])
    expect(source, name).not.toMatch(/^\s*--[@!]/m)
})

test.each(all)('%s does not reassign a function', (path) => {
  expect(codeOf(read(path))).not.toMatch(/^\s*\w+ = function\b/m)
})
