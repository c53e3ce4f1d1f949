// The command-line options, and the scenarios and peers that each store supports.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'

const EVERYWHERE = [
  'process',
  'enqueue-one',
  'enqueue-concurrent',
  'enqueue-bulk',
  'threads',
  'threads-noop',
  'latency',
  'memory',
  'backlog',
]
const STEPS = ['steps', 'steps-one', 'resume', 'sleepers', 'signal']
/** Scenarios that all our stores support and most peers do not. */
const OURS = [
  ...EVERYWHERE,
  ...STEPS,
  'enqueue-unique',
  'thread-batch',
  'ordered',
  'sequence',
  'blocked-keys',
  'long-entity',
  'schedules',
  'stream',
  'long-stream',
  'feed',
  'flow',
  'invoke-many',
  'lanes',
  'fair',
  'dashboard',
]

/** These need a store that two processes can share. */
const LIVE_OUTPUT = ['emit', 'viewers']
/** These run several worker processes against one server. */
const WORKER_PROCESSES = ['processes', 'scale', 'shared-queue']

export const STORES = {
  memory: OURS,
  sqlite: [...OURS, ...LIVE_OUTPUT, 'signal-running', 'transactional'],
  redis: [...OURS, ...LIVE_OUTPUT, 'signal-running', 'idle', 'machine', 'waiting-machines', ...WORKER_PROCESSES],
  postgres: [
    ...OURS,
    ...LIVE_OUTPUT,
    'signal-running',
    ...WORKER_PROCESSES,
    'transactional',
    'steady',
    'held-xmin',
    'notify',
  ],
}

const EMBEDDED = ['process', 'enqueue-one', 'enqueue-concurrent', 'enqueue-bulk']
const ON_REDIS = [...EVERYWHERE.filter((scenario) => !scenario.startsWith('threads')), 'idle', 'processes']
const ON_POSTGRES = [...EMBEDDED, 'latency', 'memory', 'backlog', 'processes', 'steady', 'held-xmin']

/** The scenarios of each peer, by store. */
export const PEERS = {
  memory: { bare: ['threads', 'threads-noop'] },
  sqlite: { bare: ['enqueue-one', 'transactional'], plainjob: EMBEDDED, 'plainjob-defaults': EMBEDDED },
  redis: {
    bare: ['enqueue-one'],
    bullmq: [...ON_REDIS, 'threads-noop', 'ordered', 'flow', 'invoke-many', 'enqueue-unique'],
    'bullmq-processes': ['threads-noop'],
    'bee-queue': ON_REDIS,
    groupmq: ['sequence'],
  },
  postgres: {
    bare: ['transactional'],
    'graphile-worker': ON_POSTGRES,
    'graphile-worker-defaults': ON_POSTGRES,
    'pg-boss': [...ON_POSTGRES, 'sequence'],
    dbos: ['steps', 'steps-one', 'signal'],
  },
}

export const SERVERS = {
  redis: async ({ cluster }) =>
    cluster ? (await import('./cluster.mjs')).Cluster : (await import('./server.mjs')).Server,
  postgres: async () => (await import('./postgres.mjs')).PostgresServer,
}

const FSYNC = { redis: ['always', 'everysec', 'no'], postgres: ['on', 'off'] }

const OPTIONS = {
  store: { type: 'string', default: 'memory' },
  scenario: { type: 'string', default: 'process' },
  concurrency: { type: 'string' },
  jobs: { type: 'string' },
  steps: { type: 'string' },
  payload: { type: 'string', default: '100' },
  runs: { type: 'string' },
  rounds: { type: 'string' },
  processes: { type: 'string' },
  partitions: { type: 'string' },
  lanes: { type: 'string' },
  minutes: { type: 'string' },
  seconds: { type: 'string' },
  rate: { type: 'string' },
  dead: { type: 'string' },
  keep: { type: 'string', default: '0' },
  peer: { type: 'string' },
  against: { type: 'string' },
  quick: { type: 'boolean', default: false },
  cold: { type: 'boolean', default: false },
  only: { type: 'string' },
  folder: { type: 'string' },
  fsync: { type: 'string' },
  url: { type: 'string' },
  cluster: { type: 'boolean', default: false },
  json: { type: 'boolean', default: false },
}

export function usage(problem) {
  console.error(`bench: ${problem}`)
  process.exit(2)
}

const among = (names) => names.join(', ')

function checkServer({ store, scenario, fsync, url, cluster }) {
  if (cluster && (store !== 'redis' || scenario !== 'scale' || url !== undefined)) {
    usage('--cluster needs --store redis --scenario scale, without --url')
  }
  const known = FSYNC[store]
  if (known === undefined) {
    if ((fsync ?? url) !== undefined) usage(`--fsync and --url need one of these stores: ${among(Object.keys(FSYNC))}`)
    return
  }
  if (fsync === undefined) return
  if (!known.includes(fsync) || url !== undefined)
    usage(`--fsync must be one of ${among(known)}, and cannot be used with --url`)
}

export function parse(options, args) {
  try {
    return parseArgs({ options, args }).values
  } catch (error) {
    return usage(`${error.message}; the options are ${among(Object.keys(options).map((name) => `--${name}`))}`)
  }
}

export function checkAgainst({ against, peer }) {
  if (against === undefined) return
  if (peer !== undefined) usage('pass either --peer or --against, not both')
  if (!['dist/src/index.js', 'node_modules'].every((part) => existsSync(join(against, part)))) {
    usage(`--against must be a built checkout: run npm ci and npm run build in ${against}`)
  }
}

/** An even number, so that each side goes first equally often. */
export function roundsOf({ rounds = '4' }) {
  return /^[1-9]\d*$/.test(rounds) && rounds % 2 === 0
    ? Number(rounds)
    : usage('--rounds must be an even number above 0')
}

export function patternOf(text = '') {
  try {
    return new RegExp(text)
  } catch (error) {
    return usage(`--rows: ${error.message}`)
  }
}

/** Parses the command line. Exits with a usage message if it is invalid. */
export function readOptions(args) {
  const values = parse(OPTIONS, args)
  const { store, scenario, peer, only } = values
  if (!Object.hasOwn(STORES, store)) usage(`--store must be one of ${among(Object.keys(STORES))}`)
  if (!STORES[store].includes(scenario)) usage(`--scenario must be one of ${among(STORES[store])}`)
  if (peer !== undefined && PEERS[store][peer]?.includes(scenario) !== true) {
    usage(`no peer '${peer}' for ${scenario} on ${store}`)
  }
  if (only !== undefined && (only !== 'peer' || peer === undefined)) usage('--only peer needs --peer')
  if (values.rounds !== undefined && values.against === undefined) usage('--rounds needs --against')
  checkServer(values)
  checkAgainst(values)
  return values
}

/** The job count for both sides, which a slow peer can lower. Timed scenarios have none. */
function jobsOf(values, defaults, { concurrency, peer }) {
  if (defaults.jobs === undefined) return {}
  const ofStore = typeof defaults.jobs === 'number' ? defaults.jobs : defaults.jobs[values.store]
  const usual = typeof ofStore === 'function' ? ofStore(concurrency) : ofStore
  return { jobs: Number(values.jobs ?? Math.min(usual, peer?.jobs?.[values.scenario] ?? usual)) }
}

/** Returns the settings of a run. Command-line options override the defaults of the scenario and the peer. */
export function runOptions(values, { defaults }, peer) {
  const concurrency = Number(values.concurrency ?? defaults.concurrency)
  const options = {
    store: values.store,
    scenario: values.scenario,
    ...(values.cluster ? { cluster: true } : {}),
    concurrency,
    payloadBytes: Number(values.payload),
    ...jobsOf(values, defaults, { concurrency, peer }),
    keepCompleted: values.keep === '0' ? 0 : values.keep,
  }
  for (const name of ['steps', 'processes', 'partitions', 'lanes', 'minutes', 'seconds', 'rate', 'dead']) {
    const wanted = values[name] ?? defaults[name]
    if (wanted !== undefined) options[name] = Number(wanted)
  }
  const runs = Number(values.runs ?? Math.min(defaults.runs ?? 5, values.quick ? 3 : Infinity))
  for (const [name, value] of [...Object.entries(options), ['runs', runs]]) {
    if (typeof value !== 'number' || name === 'keepCompleted') continue
    if (!Number.isInteger(value) || value < 1)
      usage(`--${name === 'payloadBytes' ? 'payload' : name} must be a whole number above 0`)
  }
  return { options, runs, rounds: roundsOf(values) }
}
