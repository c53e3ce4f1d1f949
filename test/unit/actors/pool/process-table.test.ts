/** Compares the two ways to list processes. */
import { expect, it } from 'vitest'
import { listProcesses, listWithPs } from '#dist/src/core/programs/process-table.js'
import { requirePosix } from '../../../support/platform.ts'

it('lists the same process with ps as with the default method', () => {
  requirePosix('ps')
  const [own, withPs] = [listProcesses(), listWithPs()].map((table) => table.find(({ pid }) => pid === process.pid))
  expect(withPs).toMatchObject({ parent: process.ppid, group: own?.group })
  expect(withPs?.residentKb).toBeGreaterThan(10_000)
})
