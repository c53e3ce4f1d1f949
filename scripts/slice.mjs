// Selects which part of the slow tests to run. A slice is a prefix of the commit id, so a few commits together cover
// all parts. HOLDFAST_SLICE sets it. Without it, all parts run.
import { spawnSync } from 'node:child_process'

const asked = process.env.HOLDFAST_SLICE ?? ''
if (!/^[0-9a-f]{0,12}$/.test(asked))
  throw new Error(`HOLDFAST_SLICE: expected up to 12 hexadecimal digits, got ${asked}`)

/**
 * The slice as a number, or null to run everything.
 * @type {number | null}
 */
export const slice = asked === '' ? null : Number.parseInt(asked, 16)

/**
 * Returns the seed in the environment variable, else the slice (for reproducibility), else a random seed.
 * @param {string} variable
 */
export const seedFrom = (variable) => Number(process.env[variable] ?? slice ?? Math.floor(Math.random() * 2 ** 31))

const QUARTERS = 4

/**
 * Returns one slice's share of `total` runs, repetitions or seconds.
 * @param {number} total
 */
export const shareOf = (total) => (slice === null ? total : Math.ceil(total / QUARTERS))

/**
 * Returns this slice's first seed from 1 to `total`. `shareOf(total)` gives the number of seeds.
 * @param {number} total
 */
export const firstOf = (total) => (slice === null ? 1 : 1 + (slice % QUARTERS) * shareOf(total))

/**
 * Scales the minimum count `least` from `total` runs to `runs`. It is halved, because rare events come in clusters.
 * @param {number} least
 * @param {{ readonly runs: number, readonly total: number }} of
 */
export const leastOf = (least, { runs, total }) =>
  Math.floor(runs < total ? (least * runs) / total / 2 : (least * runs) / total)

/**
 * Returns about `most` items for this slice, spread over the whole list.
 * @template T
 * @param {readonly T[]} items
 * @param {number} most
 */
export function someOf(items, most) {
  const parts = Math.ceil(items.length / most)
  return slice === null ? items : items.filter((_, index) => index % parts === slice % parts)
}

/**
 * Whether this slice includes the item at `index` when items rotate through `parts` groups.
 * @param {number} index
 * @param {number} parts
 */
export const hasTurn = (index, parts) => slice === null || index % parts === slice % parts

/** A multiple of the periods 2 to 5, with which the tests inside a file or suite rotate. */
const INNER_PERIOD = 60

/**
 * Like `hasTurn`, for files and suites whose own tests may rotate too. The choice is independent of `hasTurn`. With the
 * same period, a selected file would always run the same part of its tests.
 * @param {number} index
 * @param {number} parts
 */
export const hasOuterTurn = (index, parts) =>
  slice === null || index % parts === Math.floor(slice / INNER_PERIOD) % parts

/** The slice of the checked-out commit, or null if there is no commit. */
export function sliceOfCommit() {
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], {
    cwd: new URL('..', import.meta.url),
    encoding: 'utf8',
  })
  return status === 0 ? stdout.slice(0, 7) : null
}
