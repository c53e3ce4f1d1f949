/** Evaluates the shipped alert rules over recorded scrapes. */
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { temporaryFolder } from '../../support/cli.ts'
import { findService } from '../../support/servers/services.ts'

export const shipped = (name: string): string =>
  fileURLToPath(new URL(`../../../examples/monitoring/${name}`, import.meta.url))

/** The labels of a notification. */
export interface Page {
  readonly alertname: string
  readonly severity: string
  readonly kind?: string
}

/** The lines of all processes in one minute, each with an `instance` label. */
export type Scrape = readonly string[]

const FIRING = 'count by (alertname, severity, kind) (ALERTS{alertstate="firing"})'

async function evaluate(scrapes: readonly Scrape[], checks: readonly object[]): Promise<void> {
  const valuesBySeries = new Map<string, string[]>()
  for (const [minute, lines] of scrapes.entries())
    for (const line of lines) {
      const [series, value] = [line.slice(0, line.lastIndexOf(' ')), line.slice(line.lastIndexOf(' ') + 1)]
      const values = valuesBySeries.get(series) ?? scrapes.map(() => 'stale')
      values[minute] = value
      valuesBySeries.set(series, values)
    }
  const test = {
    interval: '1m',
    input_series: [...valuesBySeries].map(([series, values]) => ({ series, values: values.join(' ') })),
    promql_expr_test: checks,
  }
  const file = join(temporaryFolder(), 'test.yaml')
  writeFileSync(
    file,
    JSON.stringify({ rule_files: [shipped('alerts.yaml')], evaluation_interval: '1m', tests: [test] }),
  )
  const { program } = await findService('promtool')
  const { status, stdout, stderr } = spawnSync(program, ['test', 'rules', file], { encoding: 'utf8' })
  expect(status, stdout + stderr).toBe(0)
}

/** Expects that each of `pages` starts exactly once, that no other alert fires, and that all have ended at the end. */
export function expectPages(scrapes: readonly Scrape[], pages: readonly Page[]): Promise<void> {
  const end = `${scrapes.length - 1}m`
  const starts = `count_over_time((${FIRING} unless ${FIRING.replace('})', '} offset 1m)')})[${end}:1m])`
  const once = (page: Page) => ({
    labels: `{${Object.entries(page).map(([name, value]) => `${name}="${value}"`)}}`,
    value: 1,
  })
  return evaluate(scrapes, [
    { expr: starts, eval_time: end, exp_samples: pages.map(once) },
    { expr: FIRING, eval_time: end, exp_samples: [] },
  ])
}

/** Expects that each alert fires from its first to its last minute, and that nothing else fires. */
export function expectMinutes(scrapes: readonly Scrape[], alerts: Readonly<Record<string, number[]>>): Promise<void> {
  const checks = scrapes.map((_, minute) => ({
    expr: 'group by (alertname) (ALERTS{alertstate="firing"})',
    eval_time: `${minute}m`,
    exp_samples: Object.entries(alerts)
      .filter(([, [first, last]]) => first <= minute && minute <= last)
      .map(([name]) => ({ labels: `{alertname="Holdfast${name}"}`, value: 1 })),
  }))
  return evaluate(scrapes, checks)
}
