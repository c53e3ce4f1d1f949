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

export const FAILED_SEEDS: readonly FailedSeed[] = []
