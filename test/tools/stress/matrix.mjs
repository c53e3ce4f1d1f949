// The cases of the stress matrix. Each worker is a process.

/** Pairs of workers and jobs. One case per store has a million jobs, so that the matrix fits an hour on two cores. */
const SMALL_FLEETS = [
  [1, 10_000],
  [2, 100_000],
  [4, 1_000_000],
  [10, 100_000],
]
const SIZES = {
  sqlite: [...SMALL_FLEETS, [30, 50_000], [100, 10_000]],
  postgres: [...SMALL_FLEETS, [30, 50_000], [100, 20_000]],
  redis: [...SMALL_FLEETS, [30, 100_000], [100, 50_000]],
  cluster: [...SMALL_FLEETS, [30, 100_000], [100, 50_000]],
}

/** The workers of these cases reach their store through a proxy that adds this delay to each round trip. */
const DELAY_MS = { 'postgres-10': 5, 'postgres-30': 5, 'redis-10': 5, 'redis-30': 5 }
/**
 * The cases with these numbers of workers have a progress phase. A larger fleet saturates two cores, and a busy machine
 * looks like a starved queue.
 */
const PROGRESS_FLEETS = [1, 10]
/** The cases with this many workers last until retention and the archive have run. */
const MAINTAINED_FLEET = 10

export const CASES = Object.entries(SIZES).flatMap(([store, sizes]) =>
  sizes.map(([workers, jobs]) => ({
    name: `${store}-${workers}`,
    store,
    workers,
    jobs,
    delayMs: DELAY_MS[`${store}-${workers}`] ?? 0,
    checksProgress: PROGRESS_FLEETS.includes(workers),
    awaitsMaintenance: workers === MAINTAINED_FLEET,
  })),
)
