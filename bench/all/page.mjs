// Renders a stored result as the tables in docs/performance.md, its plots, and the figures in the README and the
// sizing guide.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { figure, nameOf } from './figure.mjs'
import { PLAN } from './plan.mjs'
import { latencyPlot, ratePlot } from './plot.mjs'
import { sizingTables } from './sizing.mjs'

export const RESULT = 'bench/result.json'
const BEGIN = '<!-- written by npm run bench -- --all -->'
const END = '<!-- end of what it writes -->'

/** The rows that open the page. They are chosen by what users ask, not by how well Holdfast does in them. */
export const KEY_ROWS = {
  'redis/process/100': 'Redis: run jobs and delete them',
  'redis/process/kept': 'Redis: run jobs and retain them (the default)',
  'postgres/process/100': 'PostgreSQL: run jobs and delete them',
  'postgres/process/kept': 'PostgreSQL: run jobs and retain them (the default)',
  'sqlite/process/kept': 'SQLite: run jobs and retain them (the default)',
  'redis/enqueue-one': 'Redis: enqueue, awaiting each call',
  'postgres/enqueue-one': 'PostgreSQL: enqueue, awaiting each call',
  'redis/latency': 'Redis: latency from enqueue to start',
  'postgres/latency': 'PostgreSQL: latency from enqueue to start',
  'postgres/steps': 'PostgreSQL: workflow steps, 100 jobs at once',
}

/** The extra figures that the table shows for each scenario. The value replaces the #. */
const ALSO = {
  process: { nodeCpu: 'Node CPU # µs/job', serverCpu: 'server CPU # µs/job' },
  processes: { ofOne: '# × one process' },
  scale: { leastShare: 'least busy process # × the mean', deadlocks: '# deadlocks' },
  'shared-queue': {
    ofSeparate: '# × separate queues',
    liveOfSeparate: 'live producer # ×',
    slowOfSeparate: 'slow service # ×',
    stoppedOfSeparate: 'stopped service # ×',
    smallOfSeparate: 'small claims # ×',
  },
  backlog: { ofShort: '# × a short queue' },
  latency: { p99: 'p99 # ms' },
  signal: { p99: 'p99 # ms' },
  emit: { p99: 'p99 # ms' },
  viewers: { reads: '# reads', readsOfOne: '# for one viewer', p50: 'p50 # ms' },
  fair: { percentOfPlain: '# % of a plain queue' },
  sequence: {
    percentOfPlain: '# % of a plain queue',
    entity: 'entity messages #',
    entityPercent: '# % of a plain queue',
  },
  'blocked-keys': { p50: 'p50 # ms' },
  'long-entity': { rate: '# messages/s' },
  machine: { sameClient: "worker's client # ms", backToBack: 'without pauses # ms' },
  'waiting-machines': { cpu: '# ms of CPU/s', cpuOfNone: '# without machines' },
  'thread-batch': { speedup: '# × single jobs' },
  ordered: { ofUnordered: '# × unordered', one: 'one partition #' },
  flow: { added: 'enqueued #', worked: 'processed #', startMs: 'start # ms' },
  schedules: { p50: 'p50 # ms' },
  stream: {
    publishOfBare: 'published # × bare',
    consume: 'consumed #',
    consumeOfBare: 'consumed # × bare',
    publishTx: '`publishTx` #',
    publishManyTx: '`publishManyTx` #',
  },
  dashboard: { answer: 'server response # ms' },
  feed: { endsOfOff: '# × no feed', allOfOff: 'all changes # ×' },
  notify: { ofPlainNotified: '# × with notifications' },
  'held-xmin': { claimP99OfFirst: 'claim p99 # × initial' },
  lanes: { startMs: 'start # ms', idleCpu: 'idle # ms of CPU/s' },
}

function mostCommon(values) {
  const countOf = (value) => values.filter((each) => each === value).length
  return values.toSorted((a, b) => countOf(b) - countOf(a))[0]
}

/** The conditions of a measurement. The caption states the most common ones, and rows state differences. */
const conditionsOf = ({ args, report: { commit, node, machine } }) => ({
  command: `\`npm run bench -- --all${args.includes('--quick') ? ' --quick' : ''}\``,
  commit: `commit ${commit}`,
  machine: `${machine.cpus} cores (${machine.model}), ${machine.memoryGb} GB`,
  node: `Node ${node.slice(1)}`,
})

function usualOf(measured) {
  const all = measured.map(conditionsOf)
  return Object.fromEntries(Object.keys(all[0] ?? {}).map((key) => [key, mostCommon(all.map((each) => each[key]))]))
}

function caption(measured, usual) {
  const versions = measured.flatMap(({ report: { store, server, peer } }) => [
    ...(server === undefined ? [] : [`${nameOf(store)} ${server[store].split(' ')[0]}`]),
    ...(/^\d+\./.test(peer?.version) && !peer.name.startsWith('bare') ? [`${nameOf(peer.name)} ${peer.version}`] : []),
  ])
  return `Conditions, unless a row lists others: ${[...Object.values(usual), ...new Set(versions)].join(', ')}.`
}

function alsoOf({ scenario, ours, peer }) {
  const shown = Object.entries(ALSO[scenario] ?? {}).filter(([key]) => ours.extra?.[key] !== undefined)
  return shown.map(([key, text]) => {
    const theirs = peer?.extra?.[key] === undefined ? '' : ` (${figure(peer.extra[key])})`
    return `${text.replace('#', figure(ours.extra[key]))}${theirs}`
  })
}

function cellsOf(row, usual) {
  const { id, report, args, error } = row
  const options = args.filter((word) => word !== '--quick').join(' ')
  const last = options && `\`${options}\``
  if (report === undefined) return [id, `not measured: ${error}`, '', '', '', last]
  const { ours, peer, ratio, unit } = report
  const unusual = Object.entries(conditionsOf(row)).filter(([key, text]) => text !== usual[key])
  return [
    id,
    `**${figure(ours.median)}** ${unit}`,
    peer === undefined ? '' : `${row.isAgainst ? `commit ${peer.version}` : nameOf(peer.name)}: ${figure(peer.median)}`,
    peer === undefined ? '' : figure(ratio),
    alsoOf(report).join(', '),
    [last, ...unusual.map(([, text]) => text)].filter(Boolean).join(', '),
  ]
}

/** Wraps a paragraph at 120 columns. */
function wrapped(text) {
  return text.match(/\S.{0,117}(?= |$)/g).join('\n')
}

function keyRows(rows, usual) {
  const lines = Object.entries(KEY_ROWS).map(([id, label]) => {
    const row = rows.find((each) => each.id === id)
    const [, ours, peer, ratio] = row === undefined ? [id, 'not measured', '', ''] : cellsOf(row, usual)
    return `| ${label} | ${ours} | ${peer} | ${ratio} |`
  })
  return ['| Workload | Holdfast | Compared with | Ratio |', '|---|---|---|--:|', ...lines].join('\n')
}

function results(stored) {
  const rows = PLAN.filter(({ id }) => id in stored).map((row) => ({ ...row, ...stored[row.id] }))
  const measured = rows.filter(({ report }) => report !== undefined)
  const usual = usualOf(measured)
  return [
    `${keyRows(rows, usual)}\n`,
    '![Throughput with 1, 10 and 100 slots on each store](performance-rate.svg)\n',
    '![Latency distribution from enqueue to start, with an idle worker](performance-latency.svg)\n',
    '## All results\n',
    'Each row is named after its store and [scenario](#scenarios). Details in parentheses belong to the compared library.',
    '"Bare" is the same work without Holdfast.\n',
    `${wrapped(caption(measured, usual))}\n`,
    '| Row | Holdfast | Compared with | Ratio | Details | Options |',
    '|---|---|---|--:|---|---|',
    ...rows.map((row) => `| ${cellsOf(row, usual).join(' | ')} |`),
  ].join('\n')
}

const HEADLINES = { redis: 'Redis', postgres: 'PostgreSQL', sqlite: 'SQLite, every commit synced' }

function headlines(stored) {
  const lines = Object.entries(HEADLINES).map(([store, name]) => {
    const report = stored[`${store}/process/100`]?.report
    if (report === undefined) return `- ${name}: not measured`
    const comparison = report.peer === undefined ? '' : `, ${report.ratio.toFixed(1)} times ${nameOf(report.peer.name)}`
    return `- ${name}: ${figure(report.ours.median)} jobs a second${comparison}`
  })
  return lines.join('\n')
}

function between(file, text) {
  const page = readFileSync(file, 'utf8')
  const [from, to] = [page.indexOf(BEGIN), page.indexOf(END)]
  if (from === -1 || to < from) throw new Error(`${file} needs the lines ${BEGIN} and ${END}`)
  return `${page.slice(0, from)}${BEGIN}\n\n${text}\n\n${page.slice(to)}`
}

/** Returns the new text of each generated file, keyed by its path relative to `root`. */
export function filesOf(stored, root) {
  const reportOf = (id) => stored[id]?.report
  return {
    'README.md': between(join(root, 'README.md'), headlines(stored)),
    'docs/performance.md': between(join(root, 'docs/performance.md'), results(stored)),
    'docs/operations/sizing.md': between(join(root, 'docs/operations/sizing.md'), sizingTables(reportOf)),
    'docs/performance-rate.svg': ratePlot(reportOf),
    'docs/performance-latency.svg': latencyPlot(reportOf),
  }
}
