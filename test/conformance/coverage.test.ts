/** Checks that every conformance suite runs on every backend. */
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'

const read = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8')
const files = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' }).sort()
const suites = files.filter((name) => name.endsWith('.suite.ts'))

describe('conformance suites', () => {
  it('the harness runs every suite', () => {
    const harness = read('harness.ts')
    const registered = /const SUITES = \[(.*?)\]/s.exec(harness)?.[1] ?? ''
    for (const file of suites) {
      const exported = /export function (\w+Suite)\(/.exec(read(file))?.[1] ?? `nothing of ${file}`
      expect(harness).toContain(`import { ${exported} } from './${file}'`)
      expect(registered).toMatch(new RegExp(`\\b${exported},`))
    }
  })

  it('no suite checks which store it runs on', () => {
    const telling = /['"`](memory|sqlite|postgres|redis)['"`]|Memory(Backend|Store)|Sqlite/
    expect(suites.filter((file) => telling.test(read(file)))).toEqual([])
  })

  it('every backend test file uses the harness', () => {
    const runners = files.filter((name) => name.endsWith('.test.ts') && name !== 'coverage.test.ts')
    expect(runners).toEqual([
      'memory.test.ts',
      'postgres-batch-lease.test.ts',
      'postgres.test.ts',
      'redis-cluster.test.ts',
      'redis.test.ts',
      'sqlite.test.ts',
    ])
    for (const runner of runners) expect(read(runner)).toMatch(/^describeBackend\(\{/m)
  })
})
