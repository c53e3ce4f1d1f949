/** Compares the dashboard's router with its reference page. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { createRoutes } from '#dist/src/dashboard/server/server.js'
import { createFixture } from '../../support/dashboard.ts'

describe('the data API', () => {
  test('has every route documented', () => {
    const page = readFileSync(new URL('../../../docs/reference/dashboard-api.md', import.meta.url), 'utf8')
    const named = [...page.matchAll(/`((?:GET|POST|DELETE) [a-z][\w/:-]*)`/g)].map(([, route]) => route)
    expect(named.sort()).toEqual(Object.keys(createRoutes(createFixture().source)).sort())
  })
})
