/** Tests which job type and error the finding about a failing queue names. */
import { expect, test } from 'vitest'
import { withRetryErrors } from '#dist/src/admin/findings/retry-errors.js'
import { countAttempt, countStepTries } from '#dist/src/core/series.js'

interface Tries {
  readonly retried?: number
  readonly recovered?: number
  readonly failed?: number
  readonly dlq?: number
}

function pointOf(type: string, { retried = 0, recovered = 0, ...attempts }: Tries) {
  const numbers: number[] = []
  countStepTries(numbers, 'retried', retried)
  countStepTries(numbers, 'recovered', recovered)
  for (const outcome of ['failed', 'dlq'] as const)
    for (let count = attempts[outcome] ?? 0; count > 0; count -= 1)
      countAttempt(numbers, { outcome, runMs: 1, waitMs: 1 })
  return { queue: 'shop', type, numbers }
}

const failureOf = (type: string) => ({ code: 'HANDLER_ERROR', message: `error of ${type}` })
const cached = (value: unknown) => ({ latest: async () => ({ value }) })

/** Every type has a sample, as after an hour with several incidents. */
async function blamed(types: Readonly<Record<string, Tries>>, counts: object): Promise<string | undefined> {
  const points = Object.entries(types).map(([type, tries]) => pointOf(type, tries))
  const withFailed = points.filter(({ type }) => types[type]?.failed)
  const cache = {
    retrying: cached(withFailed.map((point) => ({ ...point, lastFailure: failureOf(point.type) }))),
    stepSamples: cached(
      points.map((point) => ({ ...point, attempts: new Map([['a', { failure: failureOf(point.type) }]]) })),
    ),
  }
  const queues = [{ queue: 'shop', counts: { scheduled: 0, retry_wait: 0, dlq: 0, ...counts } }]
  const [finding] = await withRetryErrors(
    [{ kind: 'failing', queue: 'shop', text: '' }] as never,
    cache as never,
    { redact: (value: unknown) => value } as never,
    { nowMs: 0, queues, minutes: [{ at: 0, points }] } as never,
  )
  return finding?.text
}

test('names the type that still fails, and not one that has recovered', async () => {
  const types = { mail: { retried: 90, recovered: 90 }, order: { retried: 30 } }
  expect(await blamed(types, { scheduled: 30 })).toBe('; order is retrying after error of order')
})

test('names the type with the most failures, and not the first that retries', async () => {
  const types = { mail: { failed: 1 }, order: { retried: 30 } }
  expect(await blamed(types, { scheduled: 30, retry_wait: 1 })).toBe('; order is retrying after error of order')
  expect(await blamed({ mail: { failed: 1 }, order: { dlq: 30 } }, { dlq: 30, retry_wait: 1 })).toBe('')
})

test('says that no type is retrying once the jobs have completed', async () => {
  expect(await blamed({ mail: { failed: 20 }, order: { retried: 30 } }, {})).toBe('')
})
