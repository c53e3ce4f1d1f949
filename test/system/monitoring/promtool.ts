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

/** Expects that each of `pages` starts exactly once, that no other alert fires, and that all have ended at the end. */
export async function expectPages(scrapes: readonly Scrape[], pages: readonly Page[]): Promise<void> {
  const valuesBySeries = new Map<string, string[]>()
  for (const [minute, lines] of scrapes.entries())
    for (const line of lines) {
      const [series, value] = [line.slice(0, line.lastIndexOf(' ')), line.slice(line.lastIndexOf(' ') + 1)]
      const values = valuesBySeries.get(series) ?? scrapes.map(() => 'stale')
      values[minute] = value
      valuesBySeries.set(series, values)
    }
  const end = `${scrapes.length - 1}m`
  const starts = `count_over_time((${FIRING} unless ${FIRING.replace('})', '} offset 1m)')})[${end}:1m])`
  const once = (page: Page) => ({
    labels: `{${Object.entries(page).map(([name, value]) => `${name}="${value}"`)}}`,
    value: 1,
  })
  const test = {
    interval: '1m',
    input_series: [...valuesBySeries].map(([series, values]) => ({ series, values: values.join(' ') })),
    promql_expr_test: [
      { expr: starts, eval_time: end, exp_samples: pages.map(once) },
      { expr: FIRING, eval_time: end, exp_samples: [] },
    ],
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
