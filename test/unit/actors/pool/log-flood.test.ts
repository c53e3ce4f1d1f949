/**
 * Tests threads that log faster than the main thread can consume: which lines arrive, and that dropped lines are
 * reported.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { failure, output, type Recorded, recorder, TestPool } from '../../../support/thread-pool.ts'

// Guarantees: O10.

/** The number of lines that a thread buffers and sends at the end of its attempt. */
const NEWEST = 1_000
const LINES = 400_000

let pool: TestPool

beforeAll(async () => {
  pool = new TestPool({ threads: 1 })
  await pool.actor.start()
})

afterAll(() => pool.actor.stop())

const numbers = (logs: Recorded['logs']): number[] =>
  logs.flatMap(({ fields }) => ('line' in fields ? [fields.line as number] : []))

const omitted = (logs: Recorded['logs']): number =>
  logs.reduce((sum, { fields }) => sum + ('left_out' in fields ? (fields.left_out as number) : 0), 0)

describe.each(['logsWithoutPause', 'logsInPortions'])('a handler that %s', (act) => {
  it('delivers its newest lines in order and reports how many were dropped', async () => {
    const { services, seen } = recorder()
    expect(output(await pool.act(act, { lines: LINES }, services))).toBeUndefined()
    const lines = numbers(seen.logs)
    expect(lines.length).toBeLessThan(LINES / 4)
    expect(lines.length + omitted(seen.logs)).toBe(LINES)
    expect(lines).toEqual(lines.toSorted((one, other) => one - other))
    expect(lines.slice(-NEWEST)).toEqual(Array.from({ length: NEWEST }, (_, line) => LINES - NEWEST + line))
    const updates = seen.logs.filter(({ fields }) => 'left_out' in fields)
    expect(new Set(updates.map(({ level }) => level))).toEqual(new Set(['warn']))
  })
})

it('delivers a whole burst of lines while the handler waits', async () => {
  let done = (): void => undefined
  const allTaken = new Promise<void>((resolve) => {
    done = resolve
  })
  const taken: object[] = []
  const log = (_level: string, fields: object): void => {
    taken.push(fields)
    if (taken.length === 1_400) done()
  }
  const run = pool.run({ act: 'logsBurstThenWaits', lines: 1_400 }, recorder({ log }).services)
  await allTaken
  run.abort({ code: 'TIMEOUT', message: 'enough' })
  expect(output(await run.outcome)).toBeUndefined()
  expect(taken).toEqual(Array.from({ length: 1_400 }, (_, line) => ({ line })))
})

it('flushes the buffered lines when a thread exits', async () => {
  const { services, seen } = recorder()
  expect(failure(await pool.act('logsThenExits', { lines: 1_200 }, services))).toMatchObject({ code: 'PANIC' })
  const said = Array.from({ length: 1_200 }, (_, line) => `line ${line}`)
  expect(seen.logs.map(({ message }) => message)).toEqual([...said, 'last words'])
})

it('applies the message limit to what a handler posts to parentPort', async () => {
  expect(output(await pool.act('howItPosts'))).toBe('capped')
})
