/**
 * The minutes in which the shipped alerts fire when gauges stay flat, fall or go missing. In Prometheus 2, a range
 * includes its start, so a range of 15 minutes covers 16 evaluations.
 */
import { describe, it } from 'vitest'
import { expectMinutes, type Scrape } from './promtool.ts'

type Lines = (minute: number) => readonly string[]

const scrapesOf = (linesAt: Lines, liveWorkers = 1): Scrape[] =>
  Array.from({ length: 60 }, (_, minute) => [
    'holdfast_store_up 1',
    `holdfast_workers{state="live"} ${liveWorkers}`,
    ...linesAt(minute),
  ])
/** Replaces the scrapes from minute 20 until `end`. */
const withGap = (scrapes: Scrape[], end: number, lines: Scrape = []): Scrape[] => scrapes.fill(lines, 20, end)
const STORE_DOWN = ['holdfast_store_up 0']
const dead = (count: number) => `holdfast_queue_jobs{queue="q",state="dlq"} ${count}`
const waiting = (minute: number, queue = 'q', paused = 0) => [
  `holdfast_queue_paused{queue="${queue}"} ${paused}`,
  `holdfast_queue_jobs{queue="${queue}",state="queued"} ${Number(minute < 40)}`,
  `holdfast_queue_oldest_ready_seconds{queue="${queue}"} ${minute < 40 ? 60 * (minute + 1) : 0}`,
]

describe('HoldfastDeadLetters', () => {
  it.each<[string, Lines]>([
    ['retention removes as many a minute later', (n) => [dead(n === 10 ? 8 : 5)]],
    ['the old ones were just purged', (n) => [dead(n < 8 ? 500 : n < 10 ? 0 : 5)]],
    ['the queue is new', (n) => (n < 10 ? [] : [dead(1)])],
    ['the queue had disappeared', (n) => (n < 8 ? [dead(500)] : n < 10 ? [] : [dead(1)])],
  ])('reports new dead letters for 15 minutes if %s', async (_name, linesAt) => {
    await expectMinutes(scrapesOf(linesAt), { DeadLetters: [10, 25] })
  })

  it('reports new dead letters while the gauge stays at its limit', async () => {
    const scrapes = scrapesOf((n) => [dead(100_000), `holdfast_dead_letters_total{queue="q"} ${n < 10 ? 0 : 3}`])
    await expectMinutes(scrapes, { DeadLetters: [10, 24] })
  })

  it('ignores old dead letters in a new Prometheus, and after an outage of the store', async () => {
    const scrapes = scrapesOf(() => [dead(3)])
    await expectMinutes(withGap(scrapes, 40, STORE_DOWN), { StoreUnavailable: [22, 39] })
  })

  it('reports the dead letters of a long gap after it', async () => {
    const scrapes = scrapesOf((minute) => [dead(minute < 30 ? 3 : 4)])
    await expectMinutes(withGap(scrapes, 40), { NotScraped: [25, 39], DeadLetters: [40, 55] })
  })
})

describe('a gap in the scrapes', () => {
  const finding = (minute: number) =>
    `holdfast_findings{kind="no_handler",level="bad",queue="q"} ${Number(minute < 40)}`

  it.each<[string, Lines, number, number[]]>([
    ['NoWorker', waiting, 0, [2, 39]],
    ['JobsWait', waiting, 1, [10, 39]],
    ['DeadLetters', (minute) => [dead(minute < 15 ? 0 : 1)], 1, [15, 30]],
    ['Finding', (minute) => [finding(minute)], 1, [3, 39]],
  ])('neither interrupts Holdfast%s nor delays its end', async (name, linesAt, liveWorkers, minutes) => {
    await expectMinutes(withGap(scrapesOf(linesAt, liveWorkers), 24), { [name]: minutes })
  })

  it('ends an open alert after 5 minutes', async () => {
    const scrapes = withGap(scrapesOf(waiting, 0), 60, STORE_DOWN)
    await expectMinutes(scrapes, { NoWorker: [2, 24], StoreUnavailable: [22, 59] })
  })

  it('does not start an alert that was pending', async () => {
    const scrapes = scrapesOf((minute) => (minute < 19 ? [] : waiting(minute)), 0)
    await expectMinutes(withGap(scrapes, 40, STORE_DOWN), { StoreUnavailable: [22, 39] })
  })
})

it.each([
  ['every 8 minutes', (minute: number) => Math.floor(minute / 8), { AttemptsFail: [21, 59] }],
  ['once', (minute: number) => Number(minute >= 8), {}],
])('judges a rare job type that fails %s', async (_name, failures, alerts) => {
  const failed = (minute: number) => [
    `holdfast_attempts_total{queue="q",type="t",outcome="failed"} ${failures(minute)}`,
  ]
  await expectMinutes(scrapesOf(failed), alerts)
})

it('honours the pause of a queue that is named other', async () => {
  const scrapes = scrapesOf((minute) => waiting(minute, 'other', 1), 0)
  await expectMinutes(scrapes, {})
})
