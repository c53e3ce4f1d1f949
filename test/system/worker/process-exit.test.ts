/**
 * Checks that a process exits by itself after it stops its workers and closes its client, with every kind of isolation.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from 'holdfast'
import { afterAll, afterEach, expect, test } from 'vitest'
import { Child } from '../../support/child.ts'
import { within } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'

// Guarantees: W7.

const folder = mkdtempSync(join(tmpdir(), 'holdfast-leave-'))
const children: Child[] = []
afterEach(() => Promise.all(children.splice(0).map((child) => child.kill())))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

test('inline, thread and process handlers leave nothing that keeps the process alive', async () => {
  const child = new Child('leaver.mjs', [`sqlite:${join(folder, 'jobs.db')}`, 'default', 'everywhere'])
  children.push(child)
  const closed = await child.line('closed')
  await within(child.exited, 'the process ends by itself')
  const at = (line: string): number => Number(line.split(' ')[1])
  // A clean close must let the process exit within one second.
  expect(at(await child.line('exit')) - at(closed)).toBeLessThan(1_000)
  expect(child.lines.filter((line) => line.startsWith('unhandled'))).toEqual([])
  expect(child.lines.slice(0, 8)).toEqual(
    [1, 2].flatMap((round) => ['task', 'thread', 'process', 'passing'].map((type) => `${type} ${round}`)),
  )
  expect(child.errors).toBe('')
})

test.each(['busy worker', 'busy consumer'])(
  'a %s keeps its process alive, whatever its handler waits for',
  async (how) => {
    const child = new Child('leaver.mjs', ['memory:', 'default', how])
    children.push(child)
    await within(child.exited, 'the process ends by itself')
    expect(await child.line('closed')).toMatch(/^closed/)
  },
)

test('a producer exits by itself, and its job is stored', async () => {
  const url = `sqlite:${join(folder, 'producer.db')}`
  const child = new Child('leaver.mjs', [url, 'default', 'producer'])
  children.push(child)
  const [, id = ''] = (await child.line('enqueued')).split(' ')
  await child.line('exit')
  await within(child.exited, 'the process ends by itself')
  const hf = await connect(url, { logger: silent })
  expect((await hf.get(id))?.state).toBe('queued')
  await hf.close()
})
