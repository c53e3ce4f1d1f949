// Renders the stored results into docs/performance.md and the README. Rows without one are left out.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { PLAN } from './plan.mjs'

export const RESULT = 'bench/result.json'
const BEGIN = '<!-- written by npm run bench -- --all -->'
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
const NO_QUEUE = 'piscina without a queue'

function peerName(peer) {
  if (peer.name === 'piscina') return NO_QUEUE
  return `${peer.name.endsWith('-defaults') ? '' : 'tuned '}${libraryOf(peer)}`
}

/** Rounds to three significant digits, because a fourth is not reproducible. */
export function figure(value) {
  const rounded = Number(Number(value).toPrecision(Math.abs(value) < 1 ? 2 : 3))
  if (rounded >= 1e6) return `${rounded / 1e6} M`
  return rounded >= 1e3 ? `${rounded / 1e3} k` : String(rounded)
}

/** Wraps a paragraph at 120 columns. */
const wrapped = (text, indent = '') => text.match(/\S.{0,117}(?= |$)/g).join(`\n${indent}`)
const distinct = (values) => [...new Set(values)]

/** A difference is within the noise unless the same side wins every pair of runs. */
const isTie = ({ runs = [] }, peer) => distinct(runs.map((run, index) => Math.sign(run - peer.runs[index]))).length > 1

function linesOf({ id, store, scenario, label, p50Label, report }) {
  const { ours, peer, unit, ratio, extraRatio, mode } = report
  const common = { id, store: NAMES[store], scenario, peer: peer && peerName(peer) }
  const cell = ({ median, extra }) =>
    `${figure(median)} ${unit}${mode === 'backlog' ? `, ${figure(extra.throughput)} jobs/s` : ''}`
  const main = {
    ...common,
    label,
    ours: cell(ours),
    theirs: peer && cell(peer),
    ratio,
    isTie: peer && isTie(ours, peer),
  }
  if (p50Label === undefined) return [main]
  const p50 = ({ extra }) => `${figure(extra.p50)} ms p50`
  return [
    main,
    { ...common, id: `${id}/p50`, label: p50Label, ours: p50(ours), theirs: p50(peer), ratio: extraRatio.p50 },
  ]
}

function table(title, lines) {
  if (lines.length === 0) return ''
  const text = ({ store, label, ours, peer, theirs, ratio }) =>
    `| ${store}, ${label} | ${ours} | ${peer === undefined ? '|' : `${peer}: ${theirs} | ${figure(ratio)}`} |`
  return [`| ${title} | Holdfast | Compared with | Ratio |`, '|---|---|---|--:|', ...lines.map(text)].join('\n')
}

function conditions(reports) {
  if (reports.length === 0) return ''
  const parts = [
    ({ machine }) => `${machine.cpus} cores (${machine.model}) with ${machine.memoryGb} GB`,
    ({ commit }) => `commit ${commit}`,
    ({ node }) => `Node ${node.slice(1)}`,
    ({ store, server }) => server && `${NAMES[store]} ${server[store].split(' ')[0]}`,
    ({ peer }) => peer && `${libraryOf(peer)} ${peer.version}`,
  ]
  return wrapped(`Measured on ${distinct(parts.flatMap((part) => reports.map(part)).filter(Boolean)).join(', ')}.`)
}

/** What a row measures, in the words of the README. The first pattern that matches its id applies. */
const SUBJECTS = [
  [/latency|p50|signal/, 'Latency'],
  [/everyday\/idle/, 'Memory'],
  [/cold-producer/, 'Startup time'],
  [/steady|low-rate/, 'CPU time at low rates'],
  [/everyday/, 'CPU time in a backlog'],
  [/compute\/small/, 'Small compute jobs'],
  [/compute/, 'Large compute jobs'],
  [/network|cluster/, 'Throughput across a network'],
  [/fleet/, 'Store calls in a fleet'],
  [/steps/, 'Workflow steps'],
  [/./, 'Empty jobs'],
]

/** Covers every row that has another queue as its peer. A peer with mixed results appears in several columns. */
function winners(lines) {
  const compared = lines.filter(({ peer }) => peer !== undefined && peer !== NO_QUEUE)
  if (compared.length === 0) return ''
  const subjectOf = ({ id }) => SUBJECTS.find(([pattern]) => pattern.test(id))[1]
  const outcomeOf = ({ isTie, ratio }) => (isTie ? 0 : Math.sign(ratio - 1))
  const rows = distinct(compared.map(subjectOf)).map((subject) => {
    const own = compared.filter((line) => subjectOf(line) === subject)
    const peers = (outcome) => distinct(own.filter((line) => outcomeOf(line) === outcome).map(({ peer }) => peer))
    return `| ${[subject, ...[1, 0, -1].map((outcome) => peers(outcome).join(', '))].join(' | ')} |`
  })
  return ['| Who wins | Holdfast beats | Ties with | Loses to |', '|---|---|---|---|', ...rows].join('\n')
}

const HEADLINE = /^redis\/compute\/(small|large)$|\/everyday\/(backlog|bullmq)$|\/fleet\/(network|limited)$/
const WORKLOADS = { compute: 'Compute', everyday: 'Everyday', fleet: 'Fleet' }

function serverCapacity(rows) {
  const backlogs = rows.filter(({ id, report }) => id.endsWith('/everyday/backlog') && report.server !== undefined)
  const rates = backlogs.map(({ store, report }) => {
    const { serverCpu, enqueueServerCpu } = report.ours.extra
    return `${figure(1e6 / (serverCpu + enqueueServerCpu))} jobs per second on ${NAMES[store]}`
  })
  if (rates.length === 0) return ''
  return wrapped(
    `With everyday jobs, \`enqueueMany\` and default settings, one server core handles ${rates.join(', and ')}.`,
  )
}

function between(file, blocks) {
  const page = readFileSync(file, 'utf8')
  const [from, to] = [page.indexOf(BEGIN), page.indexOf(END)]
  if (from === -1 || to < from) throw new Error(`${file} needs the lines ${BEGIN} and ${END}`)
  return [`${page.slice(0, from)}${BEGIN}`, ...blocks.filter(Boolean), page.slice(to)].join('\n\n')
}

/** Returns the new text of each generated file, keyed by its path relative to `root`. */
export function filesOf(stored, root) {
  const rows = PLAN.filter(({ id }) => id in stored).map((row) => ({ ...row, ...stored[row.id] }))
  const lines = rows.flatMap(linesOf)
  const everyday = lines.filter(({ scenario }) => scenario === 'everyday' || scenario === 'cold-producer')
  const compute = lines.filter(({ scenario }) => scenario === 'compute')
  const fleet = lines.filter(({ scenario }) => scenario === 'fleet')
  const others = lines.filter((line) => ![...everyday, ...compute, ...fleet].includes(line))
  const headlines = lines
    .filter(({ id }) => HEADLINE.test(id))
    .map((line) => ({ ...line, store: `${WORKLOADS[line.scenario]}: ${line.store}` }))
  const blocks = {
    'README.md': [table('Workload', headlines), winners(lines)],
    'docs/performance.md': [
      table('Compute jobs', compute),
      table('Everyday jobs', everyday),
      table('Fleets', fleet),
      table('Empty handlers', others),
      serverCapacity(rows),
      conditions(rows.map(({ report }) => report)),
    ],
  }
  return Object.fromEntries(Object.entries(blocks).map(([path, each]) => [path, between(join(root, path), each)]))
}
