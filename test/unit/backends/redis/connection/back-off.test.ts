/** Tests the reconnect backoff with injected randomness and failure counts. */
import { expect, test } from 'vitest'
import { backOffMs } from '#dist/src/backends/redis/connection/wiring.js'

const always = (value: number) => ({ next: () => value, bytes: (count: number) => new Uint8Array(count) })

test('doubles the maximum delay from 50 ms to one second', () => {
  expect([0, 1, 2, 3, 4, 5, 100, 10_000].map((failures) => backOffMs(failures, always(1)))).toEqual([
    50, 100, 200, 400, 800, 1000, 1000, 1000,
  ])
})

test('picks a random delay up to the maximum', () => {
  expect([0, 0.5].map((chance) => backOffMs(3, always(chance)))).toEqual([0, 200])
})
