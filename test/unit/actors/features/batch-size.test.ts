/** Tests how crashes and attempts limit the size of a batch. */
import { describe, expect, it } from 'vitest'
import { batchSizeOf } from '#dist/src/actors/features/batches/batch-buffer.js'

describe('poison jobs', () => {
  it.each([
    [{ maxAttempts: 7 }, [500, 177, 62, 22, 7, 2, 1]],
    [{ maxAttempts: 3 }, [500, 22, 1]],
    [{ maxAttempts: 1 }, [500]],
    [{ maxAttempts: 10_000 }, [500, 250, 125, 62]],
    [{ maxAttempts: 7, maxCrashes: 1 }, [500, 1]],
  ])('with %j the batch sizes are %j', (counts, sizes) => {
    const sizeOf = (_: number, index: number) =>
      batchSizeOf(500, { attempt: index + 1, crashes: 0, maxCrashes: 3, ...counts })
    expect(sizes.map(sizeOf)).toEqual(sizes)
  })
})
