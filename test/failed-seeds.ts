/**
 * Seeds that found a bug. Add a seed here in the commit that fixes its bug. `npm run test:stores` replays each entry as
 * `HOLDFAST_SEED=seed npx vitest run file` does.
 */
export interface FailedSeed {
  readonly seed: number
  readonly file: string
  /** The Vitest project, if the file runs conformance suites. */
  readonly store?: string
  readonly bug: string
}

export const FAILED_SEEDS: readonly FailedSeed[] = [
  {
    seed: 282,
    file: 'test/api/machines/differential/differential.test.ts',
    bug: 'timers with the same time but different lag fired in the wrong order',
  },
  {
    seed: 4,
    file: 'test/api/machines/suites.test.ts',
    store: 'memory',
    bug: 'a late timer skipped past a waiting event',
  },
  {
    seed: 425,
    file: 'test/unit/simulation/simulation.test.ts',
    bug: 'during a repartition, explain named a blocker for the head of an old partition',
  },
  {
    seed: 507,
    file: 'test/unit/simulation/simulation.test.ts',
    bug: 'the memory store applied a key pause from before the queue became a topic',
  },
  {
    seed: 13,
    file: 'test/unit/simulation/graph.test.ts',
    bug: 'a worker that had stepped aside released its other jobs, and woke no peer',
  },
]
