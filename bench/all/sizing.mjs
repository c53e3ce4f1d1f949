// Renders the tables of docs/operations/sizing.md from the server CPU times in a stored result.
import { figure } from './figure.mjs'

const MISSING = 'not measured'
const STORES = ['redis', 'postgres']
/** The cost of a job is the sum of an enqueue row and a processing row. */
const WORKLOADS = {
  'One job per enqueue call, finished jobs retained (the default)': ['enqueue-one', 'process/kept'],
  '`enqueueMany`, finished jobs retained': ['enqueue-bulk', 'process/kept'],
  '`enqueueMany`, finished jobs deleted': ['enqueue-bulk', 'process/100'],
}
const SCALE_ROWS = {
  'redis/scale': 'Redis',
  'redis/scale/cluster': 'Redis Cluster, three primaries',
  'postgres/scale': 'PostgreSQL',
}
const PROCESS_COUNTS = [1, 4, 16, 64]

function table(heads, rows) {
  const line = (cells) => `| ${cells.join(' | ')} |`
  return [line(heads), `|---|${'--:|'.repeat(heads.length - 1)}`, ...rows.map(line)].join('\n')
}

export function sizingTables(reportOf) {
  const perCore = (store, names) => {
    const microseconds = names.reduce((sum, name) => sum + reportOf(`${store}/${name}`)?.ours.extra?.serverCpu, 0)
    return Number.isFinite(microseconds) ? figure(1e6 / microseconds) : MISSING
  }
  const cost = (id, count) => {
    const { cpu1, [`cpu${count}`]: cpu } = reportOf(id)?.ours.extra ?? {}
    if (cpu === undefined) return MISSING
    return count === 1 ? `${figure(cpu)} µs` : `${figure(cpu)} µs (${(cpu / cpu1).toFixed(2)} ×)`
  }
  return [
    table(
      ['Jobs per second per server core', 'Redis', 'PostgreSQL'],
      Object.entries(WORKLOADS).map(([label, names]) => [label, ...STORES.map((store) => perCore(store, names))]),
    ),
    table(
      ['Server CPU per job, by worker processes', ...PROCESS_COUNTS],
      Object.entries(SCALE_ROWS).map(([id, label]) => [label, ...PROCESS_COUNTS.map((count) => cost(id, count))]),
    ),
  ].join('\n\n')
}
