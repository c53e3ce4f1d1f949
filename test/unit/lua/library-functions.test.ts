/** Compares the Lua functions that a connection checks with those that the scripts use. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { LUA_FUNCTIONS } from '#dist/src/backends/redis/connection/lua-check.js'

it('checks every library function that a script uses', () => {
  const folder = new URL('../../../src/lua/', import.meta.url)
  const used = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.lua'))
    .map((file) => readFileSync(new URL(file, folder), 'utf8').replace(/--.*/g, ''))
    .flatMap((code) => code.match(/\b(?:redis|string|table|math)\.\w+/g) ?? [])
  expect(used.filter((name) => !LUA_FUNCTIONS.includes(name))).toEqual([])
})
