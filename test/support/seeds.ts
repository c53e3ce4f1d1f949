/**
 * The seeds of all randomised tests. Every run uses the same seeds, unless one of these variables is set:
 *
 * - HOLDFAST_SEED replays one seed.
 * - HOLDFAST_FIRST_SEED replaces the first seed. `npm run test:explore` sets it to a random number.
 * - HOLDFAST_SEEDS sets the number of seeds in tests that run many.
 * - HOLDFAST_SEED_PERCENT runs only the first part of each test's seeds. `npm test` and `npm run test:stores` set it.
 */
const COMMITTED_FIRST_SEED = 1

function readInteger(variable: string, minimum: number): number | undefined {
  const text = process.env[variable]
  if (text === undefined || text === '') return undefined
  const value = Number(text)
  if (Number.isSafeInteger(value) && value >= minimum) return value
  throw new Error(`${variable}: expected an integer of at least ${minimum}, got '${text}'`)
}

const replayedSeed = readInteger('HOLDFAST_SEED', 0)
const requestedCount = readInteger('HOLDFAST_SEEDS', 1)
const percent = readInteger('HOLDFAST_SEED_PERCENT', 1) ?? 100

export const isReplay = replayedSeed !== undefined

/** The seed of a test that runs one seed. */
export const seed = replayedSeed ?? readInteger('HOLDFAST_FIRST_SEED', 0) ?? COMMITTED_FIRST_SEED

/** False if a variable changes the seeds. Other seeds may miss a rare event without any fault. */
export const usesCommittedSeeds = !isReplay && seed === COMMITTED_FIRST_SEED && requestedCount === undefined

/** True if every test runs all its committed seeds. Only then must the seeds reach each rare event. */
export const usesAllSeeds = usesCommittedSeeds && percent === 100

/** How many of a test's `count` random cases this run includes. */
export const sampleSize = (count: number): number => Math.ceil((count * percent) / 100)

/** The seeds of a test that has `count` seeds. */
export const seeds = (count: number): readonly number[] =>
  Array.from({ length: isReplay ? 1 : (requestedCount ?? sampleSize(count)) }, (_, index) => seed + index)
