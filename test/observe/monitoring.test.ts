/** The alert rules and the Grafana dashboard ask for series, labels and values that there are, and each alert says what it means. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { JOB_STATES } from '#dist/src/core/job.js'
import { METRICS } from '#dist/src/observe/metric-list.js'

const read = (file: string): string => readFileSync(fileURLToPath(new URL(`../../${file}`, import.meta.url)), 'utf8')
const alerts = read('examples/monitoring/alerts.yaml')
const dashboard = JSON.parse(read('examples/monitoring/grafana-dashboard.json'))
const queries: readonly string[] = [
  alerts,
  ...dashboard.panels.flatMap(({ targets }: { targets: { expr: string }[] }) => targets.map(({ expr }) => expr)),
  ...dashboard.templating.list.map(({ query }: { query: { query?: string } }) => query.query ?? ''),
]

/** Beside those of the list: what all series have, and what Prometheus adds. */
const COMMON = ['hf_namespace', 'instance', 'le']
const VALUES: Readonly<Record<string, readonly string[]>> = {
  state: [...JOB_STATES, 'live', 'stopping', 'silent', 'busy', 'free', 'lost'],
  outcome: ['created', 'deduplicated', 'refused', 'completed', 'failed', 'dlq', 'cancelled', 'released', 'lost'],
}

it('name only series that exist, with labels and values that these have', () => {
  const asked = queries.flatMap((text) => [...text.matchAll(/\b(holdfast_\w+)(?:\{([^}]*)\})?/g)])
  expect(asked.length).toBeGreaterThan(40)
  for (const [whole, name = '', matchers = ''] of asked) {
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

it('each alert has its paragraph in the operations page, and no other has one', () => {
  const named = [...alerts.matchAll(/- alert: (\w+)/g)].map(([, name]) => name)
  const told = [...read('docs/operations.md').matchAll(/^- \*\*(Holdfast\w+)\*\*: /gm)].map(([, name]) => name)
  expect(told.sort()).toEqual(named.sort())
})

it('no two panels of the dashboard lie over each other', () => {
  const places = dashboard.panels.flatMap(
    ({ gridPos: { x, y, w, h } }: { gridPos: Record<'x' | 'y' | 'w' | 'h', number> }) =>
      Array.from({ length: w * h }, (_, index) => `${x + (index % w)} ${y + Math.floor(index / w)}`),
  )
  expect(new Set(places).size).toBe(places.length)
})
