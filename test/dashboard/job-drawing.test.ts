/** What the page draws of a job, without a browser: its way, its attempts, its family, odd characters, and which jobs an address names. */

import { describe, expect, test } from 'vitest'
import { TRANSITIONS } from '#dist/src/core/job-machine.js'
import { askedIn, filterIn, withParam } from '#dist/src/dashboard/server/jobs/job-address.js'
import { drawFamily, familyOf } from '../../src/dashboard/ui/job/dependencies-graph.ts'
import { linesFor, type Place } from '../../src/dashboard/ui/job/lifecycle-lines.ts'
import { piecesOf, plainly } from '../../src/dashboard/ui/job/odd-characters.ts'
import { waterfallOf } from '../../src/dashboard/ui/job/waterfall.ts'

const HOUR = 3_600_000

const attempt = (number: number, startedAt: number, durationMs: number | null) => ({
  attempt: number,
  outcome: 'failed' as const,
  workerId: 'w-1',
  leaseEpoch: number,
  startedAt,
  finishedAt: durationMs === null ? null : startedAt + durationMs,
  durationMs,
  failure: null,
})

test('every move that the machine knows has a line, and no other has one', () => {
  const moves = Object.entries(TRANSITIONS).flatMap(([from, events]) =>
    Object.values(events).map((to) => ({ from: from === 'new' ? null : (from as Place & string), to, times: 1 })),
  )
  const way = moves as Parameters<typeof linesFor>[0]
  const named = new Set(way.map(({ from, to }) => `${from ?? 'new'} ${to}`))
  const lit = linesFor(way).filter(({ times }) => times > 0)
  expect(new Set(lit.map(({ from, to }) => `${from} ${to}`))).toEqual(named)
  expect(linesFor(way)).toHaveLength(named.size)
})

describe('the attempts', () => {
  const attempts = [attempt(1, 10, 2_000), attempt(2, HOUR, 2_000)]
  const job = { attempts, createdAt: 0, finishedAt: HOUR + 2_000, nowMs: 2 * HOUR }

  test('stay readable beside a wait of an hour, which says how long it was', () => {
    const { rows } = waterfallOf({ ...job, isTrue: false })
    expect(rows[1]?.wait).toMatchObject({ isCut: true, ms: HOUR - 2_010 })
    expect(rows[1]?.wait.width).toBeLessThanOrEqual(rows[1]?.run?.width ?? 0)
    expect(rows[1]?.run?.width).toBeGreaterThan(0.3)
  })

  test('can be shown as long as all was', () => {
    const { rows } = waterfallOf({ ...job, isTrue: true })
    expect(rows[1]?.wait.isCut).toBe(false)
    expect(rows[1]?.run?.width).toBeLessThan(0.01)
  })

  test('of a job that waits for its next end with that wait', () => {
    const { rows, waitedMs } = waterfallOf({ ...job, finishedAt: null, nowMs: HOUR + 5_000, isTrue: false })
    expect(rows.at(-1)).toMatchObject({ attempt: null, run: null, wait: { ms: 3_000 } })
    expect(waitedMs).toBe(10 + HOUR - 2_010 + 3_000)
  })
})

test('a family is each member once, with the links between them', async () => {
  const none = { count: 0, first: [] }
  const family = familyOf([
    { id: 'a/1', state: 'completed', parents: [], children: { count: 30, first: [{ id: 'a/2', state: 'queued' }] } },
    { id: 'a/2', state: 'running', parents: [{ id: 'a/1', state: 'running' }], children: none },
  ])
  expect([...family.members]).toEqual([
    ['a/2', 'running'],
    ['a/1', 'completed'],
  ])
  expect(family).toMatchObject({ links: [['a/1', 'a/2']], rim: [], unnamed: 29 })
  const picture = await drawFamily(family)
  const xOf = (id: string) => picture.members.find((member) => member.id === id)?.x ?? 0
  expect(xOf('a/1')).toBeLessThan(xOf('a/2'))
  expect(picture.lines).toHaveLength(1)
})

describe('odd characters', () => {
  test('are shown as signs, and nothing else is', () => {
    expect(plainly('a\u202egnp.exe\u001b[31m\u0000\r')).toBe('a‹RLO›gnp.exe‹ESC›[31m‹NUL›‹CR›')
    const plain = 'Grüße, שלום 👩‍👧\n\tتشكر'
    expect(piecesOf(plain)).toEqual([{ text: plain, odd: null }])
  })
})

describe('an address', () => {
  const query = new URLSearchParams('state=dlq,running,nonsense&type=mail.send&meta.tenant=42&since=2h&view=x')

  test('asks for what the data API knows', () => {
    expect(askedIn(query).toString()).toBe('state=running%2Cdlq&type=mail.send&meta.tenant=42&since=2h')
  })

  test('names the same jobs for an operation, from a time that stays', () => {
    expect(filterIn(query, 3 * HOUR)).toEqual({
      states: ['running', 'dlq'],
      type: 'mail.send',
      meta: { tenant: '42' },
      since: HOUR,
    })
  })

  test('changes in one place only', () => {
    expect(withParam(new URLSearchParams('state=dlq,running&type=a'), 'type', null)).toBe('?state=dlq,running')
  })
})
