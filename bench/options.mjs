// The command-line options, and the scenarios and peers that each store supports.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { WORKLOADS } from './fleet/workloads.mjs'

const BASIC = ['process', 'enqueue-one', 'enqueue-bulk', 'latency', 'memory']
const EVERYWHERE = ['everyday', ...BASIC, 'threads-noop', 'steps', 'signal', 'fair']

export const STORES = {
  memory: EVERYWHERE,
  sqlite: [...EVERYWHERE, 'cold-producer', 'compute', 'transactional'],
  redis: [...EVERYWHERE, 'cold-producer', 'compute', 'media', 'scale', 'fleet'],
  postgres: [...EVERYWHERE, 'cold-producer', 'compute', 'scale', 'fleet', 'transactional', 'sustained', 'held-xmin'],
}

/** The scenarios of each peer, by store. A peer is tuned unless its name ends in -defaults. */
export const PEERS = {
  memory: {},
  sqlite: { bare: ['transactional'], piscina: ['compute'] },
  redis: {
    bullmq: ['everyday', ...BASIC, 'threads-noop', 'compute'],
    'bullmq-defaults': ['everyday', 'cold-producer', 'compute', 'media', 'fleet'],
    'bee-queue': BASIC,
    piscina: ['compute'],
  },
  postgres: {
    bare: ['transactional'],
    piscina: ['compute'],
    'bullmq-defaults': ['everyday', 'fleet'],
    'graphile-worker': ['everyday', ...BASIC],
    'graphile-worker-defaults': ['everyday', 'cold-producer', ...BASIC],
    'pg-boss': ['everyday'],
    'pg-boss-defaults': ['everyday'],
    dbos: ['steps', 'signal'],
  },
}

const SERVER_MODES = ['life', 'separate']
const MODES = ['backlog', 'steady', 'idle', 'warm', ...SERVER_MODES]
const NUMBERS = ['steps', 'processes', 'minutes', 'seconds', 'settle', 'rate', 'dead', 'rtt', 'warmup', 'retain']
const FLEET_NUMBERS = ['workers', 'queues', 'partitions', 'work', 'prefetch']
/** The workers of a fleet share processes, which have no room for hundreds of lease threads. */
const LEASE_THREADS_MAX = 20
const COMPUTING = ['compute', 'media']
const ISOLATIONS = ['thread', 'process']

export const loadScenario = (name) => import(`./scenario/${name}.mjs`)

export const SERVERS = {
  redis: async ({ cluster }) =>
    cluster ? (await import('./cluster.mjs')).Cluster : (await import('./server.mjs')).Server,
  postgres: async () => (await import('./postgres.mjs')).PostgresServer,
}

const FSYNC = { redis: ['always', 'everysec', 'no'], postgres: ['on', 'off'] }

const OPTIONS = {
  store: { type: 'string', default: 'memory' },
  scenario: { type: 'string', default: 'everyday' },
  mode: { type: 'string' },
  isolation: { type: 'string' },
  needs: { type: 'boolean' },
  blobs: { type: 'boolean' },
  warmup: { type: 'string' },
  quiet: { type: 'boolean' },
  schema: { type: 'boolean' },
  concurrency: { type: 'string' },
  jobs: { type: 'string' },
  steps: { type: 'string' },
  workflow: { type: 'boolean' },
  payload: { type: 'string' },
  runs: { type: 'string' },
  rounds: { type: 'string' },
  processes: { type: 'string' },
  workloads: { type: 'string' },
  workers: { type: 'string' },
  queues: { type: 'string' },
  partitions: { type: 'string' },
  work: { type: 'string' },
  prefetch: { type: 'string' },
  settle: { type: 'string' },
  together: { type: 'boolean' },
  rtt: { type: 'string' },
  minutes: { type: 'string' },
  seconds: { type: 'string' },
  rate: { type: 'string' },
  dead: { type: 'string' },
  keep: { type: 'string' },
  retain: { type: 'string' },
  peer: { type: 'string' },
  against: { type: 'string' },
  cold: { type: 'boolean', default: false },
  only: { type: 'string' },
  folder: { type: 'string' },
  fsync: { type: 'string' },
  url: { type: 'string' },
  cluster: { type: 'boolean', default: false },
  pooler: { type: 'boolean', default: false },
  json: { type: 'boolean', default: false },
}

export function usage(problem) {
  console.error(`bench: ${problem}`)
  process.exit(2)
}

const among = (names) => names.join(', ')

function checkServer({ store, scenario, fsync, url, cluster, rtt, pooler, peer }) {
  if (pooler && (store !== 'postgres' || scenario !== 'everyday' || (url ?? peer) !== undefined)) {
    usage('--pooler needs --store postgres and --scenario everyday, without --url and --peer')
  }
  if (rtt !== undefined && (!(store in SERVERS) || !['latency', 'fleet'].includes(scenario) || url !== undefined)) {
    usage('--rtt needs --store redis or postgres and --scenario latency or fleet, without --url')
  }
  if (cluster && (store !== 'redis' || !['scale', 'fleet', 'media'].includes(scenario) || url !== undefined)) {
    usage('--cluster needs --store redis and --scenario scale, fleet or media, without --url')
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

function checkEveryday({ store, scenario, mode, quiet, schema, keep, retain, together, against, url }) {
  if (retain !== undefined && mode !== 'warm') usage('--retain needs --mode warm')
  if (mode === 'warm' && store !== 'redis') usage('--mode warm needs --store redis')
  if (together && (!['idle', 'separate'].includes(mode) || (against ?? url) !== undefined))
    usage('--together needs --mode idle or separate, without --against and --url')
  if (['everyday', 'cold-producer'].includes(scenario) && keep !== undefined)
    usage(`${scenario} uses the default retention, so it does not accept --keep`)
  if (scenario !== 'everyday') {
    if ((mode ?? quiet ?? schema) !== undefined) usage('--mode, --quiet and --schema need --scenario everyday')
    return
  }
  if (mode !== undefined && !MODES.includes(mode)) usage(`--mode must be one of ${among(MODES)}`)
  if (SERVER_MODES.includes(mode) && !(store in SERVERS)) usage(`--mode ${mode} needs --store redis or postgres`)
}

function checkCompute({ scenario, isolation, needs, blobs, warmup, keep }) {
  if (warmup !== undefined && !COMPUTING.includes(scenario)) usage('--warmup needs --scenario compute or media')
  if (blobs && scenario !== 'compute') usage('--blobs needs --scenario compute')
  if (needs && scenario !== 'compute') usage('--needs needs --scenario compute')
  if (COMPUTING.includes(scenario) && keep !== undefined)
    usage(`${scenario} uses the default retention, so it does not accept --keep`)
  if (isolation === undefined) return
  if (!COMPUTING.includes(scenario)) usage('--isolation needs --scenario compute or media')
  if (!ISOLATIONS.includes(isolation)) usage(`--isolation must be one of ${among(ISOLATIONS)}`)
}

function checkFleet(values) {
  const { scenario, workloads, queues = 1, peer, url, keep } = values
  if (scenario !== 'fleet') {
    const given = ['workloads', ...FLEET_NUMBERS].find((name) => name in values)
    if (given !== undefined) usage(`--${given} needs --scenario fleet`)
    return
  }
  if ((url ?? keep) !== undefined) usage('fleet uses its own server and the default retention: omit --url and --keep')
  const known = Object.keys(WORKLOADS).filter((name) => peer === undefined || WORKLOADS[name].hasPeer)
  for (const name of workloads?.split(',') ?? []) {
    if (!known.includes(name)) usage(`--workloads must be a comma-separated list of ${among(known)}`)
    if (name === 'quiet' && queues < 2) usage("the workload 'quiet' needs --queues 2 or more")
  }
}

function checkAgainst({ against, peer }) {
  if (against === undefined) return
  if (peer !== undefined) usage('pass either --peer or --against, not both')
  if (!['dist/src/index.js', 'node_modules'].every((part) => existsSync(join(against, part)))) {
    usage(`--against must be a built checkout: run npm ci and npm run build in ${against}`)
  }
}

/** An even number, so that each side goes first equally often. A single round gives a first impression. */
function roundsOf({ rounds = '4' }) {
  return /^[1-9]\d*$/.test(rounds) && (rounds % 2 === 0 || rounds === '1')
    ? Number(rounds)
    : usage('--rounds must be 1, or an even number above 0')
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
  if (values.workflow && scenario !== 'steps') usage('--workflow needs --scenario steps')
  checkEveryday(values)
  checkCompute(values)
  checkFleet(values)
  checkServer(values)
  checkAgainst(values)
  return values
}

/** The job count for both sides, which a slow peer can lower. Timed scenarios have none. */
function jobsOf(values, defaults, { concurrency, payloadBytes, peer }) {
  if (defaults.jobs === undefined) return {}
  const ofStore = typeof defaults.jobs === 'number' ? defaults.jobs : defaults.jobs[values.store]
  const usual = typeof ofStore === 'function' ? ofStore(concurrency, payloadBytes) : ofStore
  return { jobs: Number(values.jobs ?? Math.min(usual, peer?.jobs?.[values.scenario] ?? usual)) }
}

/** Returns the settings of a run. Command-line options override the defaults of the scenario and the peer. */
export function runOptions(values, { defaults }, peer) {
  const { mode = 'backlog', quiet = false, isolation = 'thread', keep = '0' } = values
  const workloads = (values.workloads ?? 'idle,plain').split(',')
  const ofScenario = {
    everyday: { mode, quiet, ...(values.schema && { schema: true }) },
    compute: { isolation, ...(values.needs && { needs: true }), ...(values.blobs && { blobs: true }) },
    media: { isolation },
    fleet: { workloads, hasLeaseThreads: Number(values.workers ?? defaults.workers) <= LEASE_THREADS_MAX },
    'cold-producer': {},
  }[values.scenario]
  const payloadBytes = Number(values.payload ?? defaults.payloadBytes ?? 100)
  const concurrency = Number(values.concurrency ?? defaults.concurrency)
  const options = {
    store: values.store,
    scenario: values.scenario,
    ...(values.cluster ? { cluster: true } : {}),
    ...(values.pooler ? { pooler: true } : {}),
    ...(values.workflow ? { workflow: true } : {}),
    concurrency,
    payloadBytes,
    ...jobsOf(values, defaults, { concurrency, payloadBytes, peer }),
    ...(ofScenario ?? { keepCompleted: keep === '0' ? 0 : keep }),
  }
  for (const name of [...NUMBERS, ...FLEET_NUMBERS]) {
    const wanted = values[name] ?? defaults[name]
    if (wanted !== undefined) options[name] = Number(wanted)
  }
  // Isolated runs are independent, so a round of --against needs only one.
  const runs = Number(values.runs ?? defaults.runs ?? (defaults.isIsolated && values.against !== undefined ? 1 : 5))
  for (const [name, value] of [...Object.entries(options), ['runs', runs]]) {
    if (typeof value !== 'number' || name === 'keepCompleted' || (name === 'prefetch' && value === 0)) continue
    if (!Number.isInteger(value) || value < 1)
      usage(`--${name === 'payloadBytes' ? 'payload' : name} must be a whole number above 0`)
  }
  if (mode === 'steady' || mode === 'separate') options.jobs = options.rate * options.seconds
  if (mode === 'idle') options.jobs = 0
  return { options, runs, rounds: roundsOf(values) }
}
