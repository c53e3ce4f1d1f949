// Renders the stored results into docs/performance.md and the README. Rows without one are left out.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ratioOf } from '../summary.mjs'
import { PLAN } from './plan.mjs'

export const RESULT = 'bench/result.json'
const END = '<!-- end of what it writes -->'

const NAMES = {
  redis: 'Redis',
  postgres: 'PostgreSQL',
  sqlite: 'SQLite',
  bullmq: 'BullMQ',
  'bee-queue': 'Bee-Queue',
  'graphile-worker': 'Graphile Worker',
  'pg-boss': 'pg-boss',
  dbos: 'DBOS',
  piscina: 'piscina',
}
const libraryOf = ({ name }) => NAMES[name.replace(/-defaults$/, '')]

function peerName(peer) {
  if (peer.name === 'piscina') return 'piscina without a queue'
  return `${peer.name.endsWith('-defaults') ? '' : 'tuned '}${libraryOf(peer)}`
}

/** Rounds to three significant digits, because a fourth is not reproducible. */
const round = (value) => Number(Number(value).toPrecision(3))

export function figure(value) {
  const rounded = round(value)
  if (rounded >= 1e6) return `${rounded / 1e6} M`
  return rounded >= 1e3 ? `${rounded / 1e3} k` : String(rounded)
}

/** Wraps a paragraph at 120 columns. */
const wrapped = (text, indent = '') => text.match(/\S.{0,117}(?= |$)/g).join(`\n${indent}`)
const distinct = (values) => [...new Set(values)]

/** Two figures tie unless the larger is at least this many times the smaller. */
const WIN_FACTOR = 1.1
const TIE_RULE = `A ratio is the quotient of the two figures, and above 1 if Holdfast did better. It is a tie unless one figure is at least ${WIN_FACTOR} times the other.`

/** Uses the printed figures, so that a reader can check the ratio. `outcome` is 1 for a win, 0 for a tie, or -1. */
function compare(ours, theirs, unit) {
  const ratio = ratioOf(round(ours), round(theirs), { higherIsBetter: /^(jobs|steps)\/s$/.test(unit) })
  return { ratio, outcome: Math.max(ratio, 1 / ratio) < WIN_FACTOR ? 0 : Math.sign(ratio - 1) }
}

function linesOf({ id, store, scenario, label, second, baseline, source, report }) {
  const { ours, mode } = report
  const peer = baseline ? { median: ours.extra[baseline.key] } : report.peer
  const isRival = report.peer !== undefined && report.peer.name !== 'piscina'
  const lineOf = (unit, read) => {
    // The throughput of a Redis backlog is timed until the last handler, so it would leave out the archive.
    const rate = ({ extra }) => (mode === 'backlog' && store !== 'redis' ? `, ${figure(extra.throughput)} jobs/s` : '')
    const cell = (side) => `${figure(read(side))} ${unit}${rate(side)}`
    const comparison = peer && {
      peer: baseline?.name ?? peerName(peer),
      theirs: cell(peer),
      ...compare(read(ours), read(peer), unit),
    }
    return { id, label, store: NAMES[store], scenario, source, isRival, ours: cell(ours), ...comparison }
  }
  const main = lineOf(report.unit, ({ median }) => median)
  if (second === undefined) return [main]
  const { key, unit } = second
  return [main, { ...lineOf(unit, ({ extra }) => extra[key]), id: `${id}/${key}`, label: second.label }]
}

function table(title, lines) {
  if (lines.length === 0) return ''
  const comparison = ({ peer, theirs, ratio, outcome }) =>
    peer === undefined ? '|' : `${peer}: ${theirs} | ${ratio.toFixed(2)}${outcome === 0 ? ' (tie)' : ''}`
  const text = (line) => `| ${line.store}, ${line.label} | ${line.ours} | ${comparison(line)} | ${line.source} |`
  const header = [`| ${title} | Holdfast | Compared with | Ratio | Source |`, '|---|---|---|--:|---|']
  return [...header, ...lines.map(text)].join('\n')
}

const originOf = ({ version, commit, machine }) =>
  `Holdfast ${version} at commit ${commit}, on ${machine.cpus} cores (${machine.model}) with ${machine.memoryGb} GB`

/** Rows can be measured separately, so each gets a letter that stands for its commit and machine. */
function withSources(rows) {
  const origins = distinct(rows.map(({ report }) => originOf(report)))
  const letterOf = (report) => String.fromCharCode('A'.charCodeAt(0) + origins.indexOf(originOf(report)))
  return rows.map((row) => ({ ...row, source: letterOf(row.report) }))
}

function sourceList(rows) {
  const parts = [
    originOf,
    ({ node }) => `Node ${node.slice(1)}`,
    ({ store, server }) => server && `${NAMES[store]} ${server[store].split(' ')[0]}`,
    ({ peer }) => peer && `${libraryOf(peer)} ${peer.version}`,
  ]
  const itemOf = (letter) => {
    const reports = rows.filter(({ source }) => source === letter).map(({ report }) => report)
    const facts = distinct(parts.flatMap((part) => reports.map(part)).filter(Boolean))
    return wrapped(`- **Source ${letter}:** ${facts.join(', ')}.`, '  ')
  }
  return distinct(rows.map(({ source }) => source))
    .map(itemOf)
    .join('\n')
}

/** What a row measures, in the words of the summary. The first pattern that matches its id applies. */
const SUBJECTS = [
  [/latency\/network/, 'latency across a network'],
  [/latency|p50|signal/, 'local latency'],
  [/finishedBytes/, 'memory per retained job'],
  [/everyday\/idle/, 'worker memory'],
  [/cold-producer/, 'startup time'],
  [/steady|low-rate/, 'CPU time at low rates'],
  [/retain/, "a warm worker's CPU time with a short history"],
  [/warm/, "a warm worker's CPU time with the archive"],
  [/everyday/, "a new worker's CPU time for a backlog"],
  [/compute\/small/, 'small compute jobs'],
  [/media|compute/, 'large compute jobs'],
  [/no-prefetch/, 'throughput without prefetching'],
  [/network|cluster/, 'throughput across a network'],
  [/delayed/, 'the cost of delayed jobs'],
  [/unbatched|logging|serverCpu/, "a fleet's server CPU time"],
  [/fleet/, "a fleet's store calls"],
  [/steps/, 'workflow steps'],
  [/./, 'empty jobs'],
]
const subjectOf = ({ id }) => SUBJECTS.find(([pattern]) => pattern.test(id))[1]
const listOf = (items) => new Intl.ListFormat('en-GB').format(items)

/** Names each rival against which a row has this outcome, with the subjects of those rows. */
function rivalsWith(outcome, lines) {
  const matches = (line) => line.outcome === outcome
  const rivals = distinct(lines.filter(matches).map(({ peer }) => peer)).map((peer) => {
    const own = lines.filter((line) => line.peer === peer)
    const subjects = distinct(own.filter(matches).map(subjectOf)).map((subject) =>
      own.filter((line) => subjectOf(line) === subject).every(matches) ? subject : `some rows of ${subject}`,
    )
    return `**${peer}** (${subjects.join(', ')})`
  })
  return listOf(rivals) || 'no rival'
}

/** Three sentences that cover every win and every loss against another queue. */
function summary(lines) {
  const on = (store) => lines.filter((line) => line.store === store && line.isRival)
  const [redis, postgres] = [on(NAMES.redis), on(NAMES.postgres)]
  return [
    `On Redis, Holdfast beats ${rivalsWith(1, redis)}.`,
    `On Redis, it loses to ${rivalsWith(-1, redis)}.`,
    `On PostgreSQL, it beats ${rivalsWith(1, postgres)}, but loses to ${rivalsWith(-1, postgres)}.`,
  ]
    .map((sentence) => wrapped(`- ${sentence}`, '  '))
    .join('\n')
}

const HEADLINE = /^(redis\/(compute\/small|media\/single|everyday\/backlog)|postgres\/everyday\/(backlog|bullmq))$/
const WORKLOADS = { compute: 'Compute', media: 'Compute', everyday: 'Everyday' }

function headlines(lines) {
  const text = ({ scenario, store, label, ours, peer, theirs, outcome }) =>
    `| ${WORKLOADS[scenario]}: ${store}, ${label} | ${ours} | ${peer}: ${theirs} | ${['Loss', 'Tie', 'Win'][outcome + 1]} |`
  const rows = lines.filter(({ id }) => HEADLINE.test(id)).map(text)
  if (rows.length === 0) return ''
  return ['| Workload | Holdfast | Compared with | Result |', '|---|---|---|---|', ...rows].join('\n')
}

const batchedMs = ({ serverCpu, enqueueServerCpu }) => (serverCpu + enqueueServerCpu) / 1_000

/** The row, the label, and the server's CPU time per job in milliseconds. */
const CAPACITIES = [
  ['redis/fleet/unbatched', 'unbatched', (extra) => extra['unbatched.jobCpu']],
  ['redis/fleet/unbatched', 'unbatched, with a rate limit', (extra) => extra['below-limit.jobCpu']],
  ['redis/everyday/backlog', 'batched', batchedMs],
  ['postgres/everyday/steady', 'unbatched', ({ serverCpu }) => serverCpu / 1_000],
  ['postgres/everyday/backlog', 'batched', batchedMs],
]

function serverCapacity(rows) {
  const lines = CAPACITIES.flatMap(([id, label, msOf]) => {
    const row = rows.find((each) => each.id === id)
    if (row === undefined) return []
    const ms = round(msOf(row.report.ours.extra))
    return `| ${NAMES[row.store]}, ${label} | ${ms} ms | ${figure(1_000 / ms)} | ${row.source} |`
  })
  if (lines.length === 0) return ''
  const header = '| Capacity for everyday jobs | Server CPU/job | Jobs/s per server core | Source |'
  return [header, '|---|--:|--:|---|', ...lines].join('\n')
}

/** Returns the text of the file, with the blocks in place of the part that `command` writes. */
export function between(file, blocks, command = 'npm run bench -- --all') {
  const page = readFileSync(file, 'utf8')
  const begin = `<!-- written by ${command} -->`
  const from = page.indexOf(begin)
  const to = page.indexOf(END, from)
  if (from === -1 || to === -1) throw new Error(`${file} needs the lines ${begin} and ${END}`)
  return [`${page.slice(0, from)}${begin}`, ...blocks.filter(Boolean), page.slice(to)].join('\n\n')
}

/** Returns the new text of each generated file, keyed by its path relative to `root`. */
export function filesOf(stored, root) {
  const rows = withSources(PLAN.filter(({ id }) => id in stored).map((row) => ({ ...row, ...stored[row.id] })))
  const lines = rows.flatMap(linesOf)
  const everyday = lines.filter(({ scenario }) => scenario === 'everyday' || scenario === 'cold-producer')
  const compute = lines.filter(({ scenario }) => scenario === 'compute' || scenario === 'media')
  const fleet = lines.filter(({ scenario }) => scenario === 'fleet')
  const others = lines.filter((line) => ![...everyday, ...compute, ...fleet].includes(line))
  const blocks = {
    'README.md': [headlines(lines)],
    'docs/performance.md': [
      summary(lines),
      wrapped(TIE_RULE),
      table('Compute jobs', compute),
      table('Everyday jobs', everyday),
      table('Fleets', fleet),
      table('Empty handlers', others),
      serverCapacity(rows),
      sourceList(rows),
    ],
  }
  return Object.fromEntries(Object.entries(blocks).map(([path, each]) => [path, between(join(root, path), each)]))
}
