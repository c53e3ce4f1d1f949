// Formats the results of the network suite.
import { seconds } from './wait.mjs'

export const titleOf = ({ name, setup, seed, bug }) =>
  `${name} ${setup}${seed === undefined ? '' : ` seed ${seed}`}${bug === undefined ? '' : ` with ${bug}`}`

function printTable(headings, rows) {
  if (rows.length === 0) return
  const line = (cells) => `| ${cells.join(' | ')} |`
  console.log(['', line(headings), line(headings.map(() => '---')), ...rows.map(line), ''].join('\n'))
}

/** Prints one row for each run of the workload that had a failover. */
export function printLosses(results) {
  const keyOf = ({ setup, failover }) => `${setup} ${failover}`
  const failovers = results.filter(({ failover }) => failover)
  printTable(
    [
      'Setup',
      'Failover',
      'Run',
      'Window',
      'Accepted jobs',
      'Lost',
      'Failed callers',
      'Completed twice',
      'Ticks completed twice',
    ],
    failovers
      .sort((one, other) => keyOf(one).localeCompare(keyOf(other)))
      .map(({ name, setup, failover, seed, windowMs, accepted, lost, failedCallers, repeatedJobs, repeatedTicks }) => [
        ...[setup, failover, seed === undefined ? name : `seed ${seed}`, windowMs ? seconds(windowMs) : 'none'],
        ...[accepted, lost, failedCallers, repeatedJobs, repeatedTicks],
      ]),
  )
}

/** Prints what each client has lost in each repetition. */
export function printComparison(results) {
  const measured = results.filter(({ losses }) => losses)
  printTable(
    ['Failover', 'Client', 'Lost of accepted jobs'],
    [...new Set(measured.map(({ name }) => name))].flatMap((name) => {
      const runs = measured.filter((each) => each.name === name).map(({ losses }) => losses)
      return Object.keys(runs[0]).map((client) => [name, client, runs.map((losses) => losses[client]).join(', ')])
    }),
  )
}
