/**
 * The alert rules and the Grafana dashboard use only existing series, labels and values, and every alert is documented.
 */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { JOB_STATES } from 'holdfast'
import { expect, it } from 'vitest'
import { METRICS } from '#dist/src/observe/metrics/metric-list.js'

const read = (file: string): string => readFileSync(fileURLToPath(new URL(`../../../${file}`, import.meta.url)), 'utf8')
const alerts = read('examples/monitoring/alerts.yaml')
const dashboard = JSON.parse(read('examples/monitoring/grafana-dashboard.json'))
const queries: readonly string[] = [
  alerts,
  ...dashboard.panels.flatMap(({ targets }: { targets: { expr: string }[] }) => targets.map(({ expr }) => expr)),
  ...dashboard.templating.list.map(({ query }: { query: { query?: string } }) => query.query ?? ''),
]

/** Labels that are not in the metric list: those that every series has, and those that Prometheus adds. */
const COMMON = ['hf_namespace', 'instance', 'le']
const VALUES: Readonly<Record<string, readonly string[]>> = {
  state: [...JOB_STATES, 'live', 'stopping', 'silent', 'busy', 'free', 'lost'],
  outcome: ['created', 'deduplicated', 'refused', 'completed', 'failed', 'dlq', 'cancelled', 'released', 'lost'],
}

it('queries use only existing series, labels and label values', () => {
  const selectors = queries.flatMap((text) => [...text.matchAll(/\b(holdfast_\w+)(?:\{([^}]*)\})?/g)])
  expect(selectors.length).toBeGreaterThan(40)
  for (const [whole, name = '', matchers = ''] of selectors) {
    const bare = name.replace(/_(?:bucket|sum|count)$/, '')
    const kind = Object.hasOwn(METRICS, name)
      ? METRICS[name as keyof typeof METRICS]
      : METRICS[bare as keyof typeof METRICS]
    expect(kind, whole).toBeDefined()
    expect(name !== bare, whole).toBe(kind.type === 'histogram')
    for (const [, label = '', values = ''] of matchers.matchAll(/(\w+)=~?"([^"]*)"/g)) {
      expect([...COMMON, ...kind.labels], whole).toContain(label)
      for (const value of values.split('|'))
        if (Object.hasOwn(VALUES, label)) expect(VALUES[label], whole).toContain(value)
    }
  }
})

it('never identifies a Holdfast namespace by the label that Kubernetes overwrites', () => {
  const labelLists = queries.flatMap((text) => text.match(/\b(?:by|on) \([^)]*\)|label_values\([^)]*\)/g) ?? [])
  const withNamespace = labelLists.filter((list) => /\bnamespace\b/.test(list))
  expect(withNamespace.length).toBeGreaterThan(20)
  expect(withNamespace.filter((list) => !list.includes('hf_namespace'))).toEqual([])
})

it('every alert links to its own runbook, and every runbook has an alert', () => {
  const page = 'docs/operations/runbooks.md'
  const links = alerts
    .split('- alert: ')
    .slice(1)
    .map((rule) => [rule.split('\n')[0], /runbook: "(.*)"/.exec(rule)?.[1]])
  const runbooks = [...read(page).matchAll(/^### (Holdfast\w+)$/gm)].map(([, name = '']) => [
    name,
    `${page}#${name.toLowerCase()}`,
  ])
  expect(links).toEqual(runbooks)
})

it('dashboard panels do not overlap', () => {
  const places = dashboard.panels.flatMap(
    ({ gridPos: { x, y, w, h } }: { gridPos: Record<'x' | 'y' | 'w' | 'h', number> }) =>
      Array.from({ length: w * h }, (_, index) => `${x + (index % w)} ${y + Math.floor(index / w)}`),
  )
  expect(new Set(places).size).toBe(places.length)
})
