// Renders a stored result as the table in docs/performance.md, its plots, and the figures in the README.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { BOUNDS } from './bounds.mjs'
import { figure, isBelowTarget, nameOf } from './figure.mjs'
import { PLAN } from './plan.mjs'
import { latencyPlot, ratePlot } from './plot.mjs'

export const RESULT = 'bench/result.json'
const BEGIN = '<!-- written by npm run bench -- --all -->'
const END = '<!-- end of what it writes -->'

/** The extra figures that the table shows for each scenario. The value replaces the #. */
const ALSO = {
  process: { nodeCpu: 'Node # µs', serverCpu: 'server # µs' },
  processes: { ofOne: '# × one process' },
  backlog: { ofShort: '# × a short queue' },
  latency: { p99: 'p99 # ms' },
  signal: { p99: 'p99 # ms' },
  ordered: { ofUnordered: '# × unordered', one: 'one partition #' },
  flow: { added: 'enqueued #', worked: 'worked off #', startMs: 'start # ms' },
  schedules: { p50: 'p50 # ms' },
  stream: {
    publishOfBare: 'published # × bare',
    consume: 'consumed #',
    consumeOfBare: 'consumed # × bare',
    publishTx: '`publishTx` #',
    publishManyTx: '`publishManyTx` #',
  },
  dashboard: { answer: 'answer of the server # ms' },
  feed: { endsOfOff: '# × without', allOfOff: 'all changes # ×' },
  notify: { ofPlainNotified: '# with them' },
  'held-xmin': { claimP99OfFirst: 'claim p99 # × the first' },
  lanes: { startMs: 'start # ms', idleCpu: 'idle # ms of CPU/s' },
}

function mostCommon(values) {
  const countOf = (value) => values.filter((each) => each === value).length
  return values.toSorted((a, b) => countOf(b) - countOf(a))[0]
}

/** The conditions of a measurement. The caption states the most common ones, and rows state differences. */
const circumstancesOf = ({ args, report: { commit, node, machine } }) => ({
  command: `\`npm run bench -- --all${args.includes('--quick') ? ' --quick' : ''}\``,
  commit: `commit ${commit}`,
  machine: `${machine.cpus} cores (${machine.model}), ${machine.memoryGb} GB`,
  node: `Node ${node.slice(1)}`,
})

function usualOf(measured) {
  const all = measured.map(circumstancesOf)
  return Object.fromEntries(Object.keys(all[0] ?? {}).map((key) => [key, mostCommon(all.map((each) => each[key]))]))
}

function caption(measured, usual) {
  const versions = measured.flatMap(({ report: { store, server, peer } }) => [
    ...(server === undefined ? [] : [`${nameOf(store)} ${server[store].split(' ')[0]}`]),
    ...(/^\d+\./.test(peer?.version) && !peer.name.startsWith('bare') ? [`${nameOf(peer.name)} ${peer.version}`] : []),
  ])
  return `Unless a row says otherwise: ${[...Object.values(usual), ...new Set(versions)].join(', ')}.`
}

function alsoOf({ scenario, ours, peer }) {
  const shown = Object.entries(ALSO[scenario] ?? {}).filter(([key]) => ours.extra?.[key] !== undefined)
  return shown.map(([key, text]) => {
    const theirs = peer?.extra?.[key] === undefined ? '' : ` (${figure(peer.extra[key])})`
    return `${text.replace('#', figure(ours.extra[key]))}${theirs}`
  })
}

function targetOf(row) {
  const { ratio, rate, least = {} } = row.target
  const further = Object.entries(least).map(([key, wanted]) => ALSO[row.scenario][key].replace('#', figure(wanted)))
  const wanted = [ratio && `${ratio} ×`, rate && figure(rate), ...further].filter(Boolean).join(', ')
  return wanted && `${wanted}: ${isBelowTarget(row, row.report) ? '**missed**' : 'met'}`
}

function cellsOf(row, usual) {
  const { id, report, args, error } = row
  const options = args.filter((word) => word !== '--quick').join(' ')
  const last = options && `\`${options}\``
  if (report === undefined) return [id, `no figure: ${error}`, '', '', '', '', last]
  const { ours, peer, ratio, unit } = report
  const unusual = Object.entries(circumstancesOf(row)).filter(([key, text]) => text !== usual[key])
  return [
    id,
    `**${figure(ours.median)}** ${unit}`,
    peer === undefined ? '' : `${row.isAgainst ? `commit ${peer.version}` : nameOf(peer.name)}: ${figure(peer.median)}`,
    peer === undefined ? '' : figure(ratio),
    targetOf(row),
    alsoOf(report).join(', '),
    [last, ...unusual.map(([, text]) => text)].filter(Boolean).join(', '),
  ]
}

function table(stored) {
  const rows = PLAN.filter(({ id }) => id in stored).map((row) => ({ ...row, ...stored[row.id] }))
  const measured = rows.filter(({ report }) => report !== undefined)
  const usual = usualOf(measured)
  return [
    '![Jobs a second with 1, 10 and 100 slots on each store](performance-rate.svg)\n',
    '![The share of jobs that an idle worker has started, by the time since their enqueue](performance-latency.svg)\n',
    `${caption(measured, usual)}\n`,
    '| store/scenario | Holdfast | other side | ratio | target | also (the other side) | options |',
    '|---|---|---|--:|---|---|---|',
    ...rows.map((row) => `| ${cellsOf(row, usual).join(' | ')} |`),
    '\n### What bounds a row\n',
    ...rows.filter(({ id }) => id in BOUNDS).map(({ id }) => `- **${id}.** ${BOUNDS[id]}`),
  ].join('\n')
}

const HEADLINES = { redis: 'Redis', postgres: 'PostgreSQL', sqlite: 'SQLite, every commit synced' }

function headlines(stored) {
  const lines = Object.entries(HEADLINES).map(([store, name]) => {
    const report = stored[`${store}/process/100`]?.report
    if (report === undefined) return `- ${name}: not measured`
    const beside = report.peer === undefined ? '' : `, ${report.ratio.toFixed(1)} times ${nameOf(report.peer.name)}`
    return `- ${name}: ${figure(report.ours.median)} jobs a second${beside}`
  })
  return lines.join('\n')
}

function between(file, text) {
  const page = readFileSync(file, 'utf8')
  const [from, to] = [page.indexOf(BEGIN), page.indexOf(END)]
  if (from === -1 || to < from) throw new Error(`${file} needs the lines ${BEGIN} and ${END}`)
  return `${page.slice(0, from)}${BEGIN}\n\n${text}\n\n${page.slice(to)}`
}

/** The text of each file by its path, for the pages below `root`. */
export function filesOf(stored, root) {
  const reportOf = (id) => stored[id]?.report
  return {
    'README.md': between(join(root, 'README.md'), headlines(stored)),
    'docs/performance.md': between(join(root, 'docs/performance.md'), table(stored)),
    'docs/performance-rate.svg': ratePlot(reportOf),
    'docs/performance-latency.svg': latencyPlot(reportOf),
  }
}
