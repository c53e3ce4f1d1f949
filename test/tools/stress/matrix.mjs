// The cases of the stress matrix. Each worker is a process.

/** Pairs of workers and jobs. */
const SQL_SIZES = [
  [1, 10_000],
  [2, 100_000],
  [4, 1_000_000],
  [10, 100_000],
  [30, 50_000],
]
const REDIS_SIZES = [
  [1, 10_000],
  [2, 1_000_000],
  [4, 1_000_000],
  [10, 100_000],
  [30, 100_000],
  [100, 50_000],
]
const SIZES = {
  sqlite: [...SQL_SIZES, [100, 10_000]],
  postgres: [...SQL_SIZES, [100, 20_000]],
  redis: REDIS_SIZES,
  cluster: REDIS_SIZES,
}

export const CASES = Object.entries(SIZES).flatMap(([store, sizes]) =>
  sizes.map(([workers, jobs]) => ({ name: `${store}-${workers}`, store, workers, jobs })),
)
