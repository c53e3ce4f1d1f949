// Measures how long each Redis script blocks the server, by batch size and payload, in a queue with 10,000 other jobs.
// Reports the lower quartile from SLOWLOG, because noise only adds time. Starts its own server.
// Needs a build: `node bench/decision/redis-batch.mjs [ROUNDS] [PATTERN]`.
import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { QueueKeys } from '../../dist/src/backends/redis/key.js'
import { BATCH } from '../../dist/src/backends/redis/session.js'
import { loadCatalog } from '../../dist/src/lua/catalog.js'

const ROUNDS = Number(process.argv[2] ?? 9)
const PATTERN = new RegExp(process.argv[3] ?? '')
const SIZES = [1, 10, 50, 100, 200, 500]
const PAYLOADS = { '100 B': 100, '10 kB': 10_000 }
const HOUR = 3_600_000
const WORKER = 'host-1234-abcdef'

const quartile = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 4)]
const keys = new QueueKeys('bench', 'default')
const scripts = loadCatalog()
let redis
let bytes = 100
let next = 0

async function run(name, args) {
  const script = scripts[name]
  return redis.evalsha(script.sha1, script.keys.length, ...keys.of(script), ...args)
}

/** The duration of this call in microseconds, as reported by the server. */
async function timed(name, args) {
  await redis.slowlog('RESET')
  await run(name, args)
  const entries = await redis.slowlog('GET', 10)
  return entries.find(([, , , [command]]) => command.toLowerCase() === 'evalsha')[2]
}

const body = () => `send\n\nj"${'x'.repeat(bytes)}"`
const newIds = (count) => {
  next += count
  return Array.from({ length: count }, (_, index) => `01J9ZK3V7Q${String(next - count + index).padStart(16, '0')}`)
}
const jobs = (ids, spec = '') => ids.flatMap((id) => [id, spec, body()])

async function enqueue(count, spec) {
  const ids = newIds(count)
  for (let at = 0; at < ids.length; at += 50) await run('job_enqueue', jobs(ids.slice(at, at + 50), spec))
  return ids
}

/** Claims jobs, and returns pairs of an id and its token. */
async function claim(count, leaseMs = HOUR) {
  const leased = []
  while (leased.length < count) {
    const reply = await run('job_ack_and_claim', [count - leased.length, WORKER, 'nonce', leaseMs, 0, 0, 0, 0, 0])
    const runs = await redis.hmget(keys.key('run'), ...reply[4])
    leased.push(...reply[4].map((id, index) => [id, runs[index].slice(1).split('|')[0]]))
  }
  return leased
}

async function enqueueAndClaim(count, leaseMs) {
  await enqueue(count, '9    ')
  return claim(count, leaseMs)
}

const ackAndClaim = (limit, [unretained, retainedGroups, others], args) => [
  'job_ack_and_claim',
  [limit, WORKER, 'n2', HOUR, 0, 0, unretained, retainedGroups, others, ...args],
]
const retainedAckArguments = (leased, retentionMs) => [
  retentionMs,
  retentionMs,
  leased.length,
  ...leased.flatMap(([id, token]) => [id, token, 5, `j"${'x'.repeat(bytes)}"`]),
]
const otherAckArguments = (kind, [id, token], extra = '') => [
  kind,
  id,
  token,
  '',
  5,
  'failed',
  0,
  '{"code":"X","message":"something failed"}',
  '{}',
  extra,
]

/** Each case prepares its data and returns the call to time. */
const CASES = {
  'job_enqueue: plain': async (n) => ['job_enqueue', jobs(newIds(n))],
  'job_enqueue: priority, delay, deadline, key': async (n) => {
    const ids = newIds(n)
    const spec = (id, index) =>
      index % 2 === 0 ? `5   ${Date.now() + HOUR} key-${id}` : `0 ${Date.now() + HOUR}   key-${id}`
    return ['job_enqueue', ids.flatMap((id, index) => [id, spec(id, index), body()])]
  },
  'job_ack_and_claim: claims': async (n) => ackAndClaim(n, [0, 0, 0], []),
  'job_ack_and_claim: claims with priorities': async (n) => {
    await enqueue(n, '9    ')
    return ackAndClaim(n, [0, 0, 0], [])
  },
  'job_ack_and_claim: unretained completions, claims': async (n) => {
    const leased = await enqueueAndClaim(n)
    return ackAndClaim(n, [n, 0, 0], leased.flat())
  },
  'job_ack_and_claim: retained completions, claims': async (n) => {
    const leased = await enqueueAndClaim(n)
    return ackAndClaim(n, [0, 1, 0], retainedAckArguments(leased, HOUR))
  },
  'job_ack_and_claim: retries': async (n) => {
    const leased = await enqueueAndClaim(n)
    return ackAndClaim(
      -1,
      [0, 0, n],
      leased.flatMap((each) => otherAckArguments('retry', each, HOUR)),
    )
  },
  'job_ack_and_claim: dead letters': async (n) => {
    const leased = await enqueueAndClaim(n)
    return ackAndClaim(
      -1,
      [0, 0, n],
      leased.flatMap((each) => otherAckArguments('dead', each, 'X')),
    )
  },
  lease_renew: async (n) => ['lease_renew', [HOUR, ...(await enqueueAndClaim(n)).flat()]],
  job_update: async (n) => [
    'job_update',
    [n, ...(await enqueueAndClaim(n)).flatMap(([id, token]) => [id, token, `j"${'x'.repeat(bytes)}"`, 0, 0])],
  ],
  'job_update: append to 100-line logs': async (n) => {
    const leased = await enqueueAndClaim(n)
    const epochOf = (token) => token.slice(0, token.indexOf(':'))
    const lines = (token) => Array.from({ length: 100 }, (_, at) => `${epochOf(token)} ${at + 1} ${'x'.repeat(150)}`)
    for (const [id, token] of leased) await run('job_update', [1, id, token, '', 100, 100, ...lines(token)])
    const more = leased.flatMap(([id, token]) => [id, token, '', 100, 1, `${epochOf(token)} 101 ${'x'.repeat(150)}`])
    return ['job_update', [n, ...more]]
  },
  job_states: async (n) => ['job_states', await enqueue(n)],
  'lease_reap: decisions': async (n) => {
    const leased = await enqueueAndClaim(n, -1)
    return ['lease_reap', [0, n, ...leased.flatMap((each) => otherAckArguments('requeue', each))]]
  },
  'lease_reap: list expired leases': async (n) => {
    await enqueueAndClaim(n, -1)
    return ['lease_reap', [n, 0]]
  },
  lease_find: async (n) => {
    await enqueueAndClaim(n)
    return ['lease_find', [':somebody:else.', 0, n]]
  },
  'job_cancel: waiting': async (n) => ['job_cancel', [0, HOUR, '{}', ...(await enqueue(n))]],
  'job_cancel: forced': async (n) => ['job_cancel', [1, HOUR, '{}', ...(await enqueueAndClaim(n)).map(([id]) => id)]],
  job_promote: async (n) => ['job_promote', await enqueue(n, `0 ${Date.now() + HOUR}   `)],
  'job_read: values': async (n) => ['job_read', [1, '', ...(await enqueue(n))]],
  'job_read: no values': async (n) => ['job_read', [0, '', ...(await enqueue(n))]],
  job_list: async (n) => {
    await enqueue(n)
    return ['job_list', [Number.MAX_SAFE_INTEGER, 0, n, n, 'falckd', '', '', 'newest']]
  },
  'queue_maintain: retention': async (n) => {
    const leased = await enqueueAndClaim(n)
    await run(...ackAndClaim(-1, [0, 1, 0], retainedAckArguments(leased, -1)))
    return ['queue_maintain', [n, Number.MAX_SAFE_INTEGER]]
  },
  'queue_maintain: due jobs': async (n) => {
    const ids = await enqueue(n, `0 ${Date.now() + HOUR}   `)
    const due = await redis.zrange(keys.key('scheduled'), 0, -1)
    await redis.zadd(
      keys.key('scheduled'),
      ...due.filter((member) => ids.includes(member.slice(member.indexOf(':') + 1))).flatMap((member) => [1, member]),
    )
    return ['queue_maintain', [1, Number.MAX_SAFE_INTEGER]]
  },
  queue_expire_deadlines: async (n) => {
    await enqueue(n, `0   ${Date.now() - 1000} `)
    return ['queue_expire_deadlines', [n, '', '{"code":"DEADLINE_EXCEEDED"}']]
  },
}

/** The largest batch that the store sends in one call, for each case. */
const LARGEST_BATCH = {
  'job_enqueue: plain': () => limitByBytes(BATCH.enqueueJobs),
  'job_enqueue: priority, delay, deadline, key': () => limitByBytes(BATCH.enqueueJobs),
  'job_ack_and_claim: claims': () => BATCH.claimJobs,
  'job_ack_and_claim: claims with priorities': () => BATCH.claimJobs,
  'job_ack_and_claim: unretained completions, claims': () => BATCH.acks,
  'job_ack_and_claim: retained completions, claims': () => limitByBytes(BATCH.acks),
  'job_ack_and_claim: retries': () => BATCH.otherAcks,
  'job_ack_and_claim: dead letters': () => BATCH.otherAcks,
  lease_renew: () => BATCH.leases,
  job_update: () => limitByBytes(BATCH.updates),
  // The size that the backend assumes for a full log.
  'job_update: append to 100-line logs': () => Math.floor(BATCH.bytes / (100 * (150 + 40))),
  job_states: () => BATCH.leases,
  'lease_reap: decisions': () => BATCH.otherAcks,
  'lease_reap: list expired leases': () => BATCH.reads,
  lease_find: () => BATCH.leases,
  'job_cancel: waiting': () => BATCH.moves,
  'job_cancel: forced': () => BATCH.moves,
  job_promote: () => BATCH.moves,
  'job_read: values': () => BATCH.values,
  'job_read: no values': () => BATCH.reads,
  job_list: () => BATCH.reads,
  'queue_maintain: retention': () => BATCH.acks,
  'queue_maintain: due jobs': () => 500,
  queue_expire_deadlines: () => BATCH.deadLetters,
}

const limitByBytes = (count) => Math.min(count, Math.floor(BATCH.bytes / bytes))

async function reset() {
  await redis.flushall()
  for (const { source } of Object.values(scripts)) await redis.script('LOAD', source)
  await enqueue(10_000)
}

async function lowerQuartileMs(name, count) {
  const times = []
  for (let round = 0; round < ROUNDS; round += 1) {
    if (round % 5 === 0) await reset()
    times.push(await timed(...(await CASES[name](count))))
  }
  return (quartile(times) / 1000).toFixed(2)
}

async function measure() {
  for (const [label, size] of Object.entries(PAYLOADS)) {
    const columns = [...SIZES, 'largest batch']
    console.log(`\nPayload ${label}, milliseconds on the server:\n`)
    console.log(`| script | ${columns.join(' | ')} |\n|---|${columns.map(() => '--:').join('|')}|`)
    bytes = size
    for (const name of Object.keys(CASES).filter((each) => PATTERN.test(each))) {
      const cells = []
      for (const count of SIZES) cells.push(await lowerQuartileMs(name, count))
      const largest = LARGEST_BATCH[name]()
      cells.push(`**${await lowerQuartileMs(name, largest)}** (${largest})`)
      console.log(`| ${name} | ${cells.join(' | ')} |`)
    }
  }
}

const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'))
const socket = join(folder, 'redis.sock')
const settings = {
  port: 0,
  unixsocket: socket,
  dir: folder,
  save: '',
  'slowlog-log-slower-than': 0,
  'slowlog-max-len': 100,
}
const server = spawn(
  'redis-server',
  Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)]),
  { stdio: 'ignore' },
)
process.once('exit', () => server.kill())
process.once('SIGTERM', () => process.exit(1))
try {
  redis = new Redis({ path: socket, retryStrategy: () => 50, protocol: 2 })
  redis.on('error', () => {})
  await measure()
} finally {
  redis.disconnect()
  server.kill()
  rmSync(folder, { recursive: true, force: true })
}
