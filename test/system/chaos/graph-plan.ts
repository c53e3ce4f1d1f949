/**
 * Generates a random job graph as data for the producer processes. A plan holds either families, which are enqueued in
 * one call each, or late children of jobs that have just started. The same seed gives the same plan.
 */
import type { ParentPolicy } from '#dist/src/core/job.js'
import type { SeededRandom } from '../../support/simulation/random.ts'

export interface PlannedJob {
  /** The job's sequence number within its producer. Other jobs of the family use it to name their parents. */
  readonly number: number
  readonly queue: string
  /** The numbers of the parents. For a late child, each entry counts back through the most recently started jobs. */
  readonly after: readonly number[]
  readonly onFailure: ParentPolicy
  readonly input: { readonly isBad: boolean; readonly failsFirst: boolean }
}

export interface Plan {
  readonly isLate: boolean
  readonly everyMs: number
  readonly families: readonly (readonly PlannedJob[])[]
}

export const QUEUES = ['fetch', 'build', 'send'] as const
const POLICIES: readonly ParentPolicy[] = ['cancel', 'run', 'wait']
const BAD = 0.05

/** Returns the parent indexes of each job in a family. */
type Shape = (size: number, random: SeededRandom) => readonly (readonly number[])[]

const filled = (size: number, after: (place: number) => readonly number[]): readonly (readonly number[])[] =>
  Array.from({ length: size }, (_, place) => (place === 0 ? [] : after(place)))

const chain: Shape = (size) => filled(size, (place) => [place - 1])
const wide: Shape = (size) => filled(size, () => [0])
/** One root, several parallel children, and a last job that depends on all of those children. */
const diamond: Shape = (size) =>
  filled(size, (place) => (place < size - 1 ? [0] : Array.from({ length: size - 2 }, (_, middle) => middle + 1)))
const tangle: Shape = (size, random) =>
  filled(size, (place) => [...new Set([1, 2, 3].map(() => random.integer(0, place - 1)))])

const SHAPES = [chain, diamond, wide, tangle]

function jobOf(number: number, after: readonly number[], random: SeededRandom): PlannedJob {
  const input = { isBad: random.chance(BAD), failsFirst: random.chance(BAD) }
  return { number, queue: random.pick(QUEUES), after, onFailure: random.pick(POLICIES), input }
}

function familyOf(shape: readonly (readonly number[])[], from: number, random: SeededRandom): readonly PlannedJob[] {
  return shape.map((after, place) =>
    jobOf(
      from + place,
      after.map((parent) => from + parent),
      random,
    ),
  )
}

/**
 * The first family is a failing parent with one child per failure policy, so that every run covers all policies. The
 * second is a wide family with a third of all jobs.
 */
export function planFamilies(total: number, random: SeededRandom, everyMs: number): Plan {
  const [root, ...children] = familyOf(wide(1 + POLICIES.length, random), 0, random)
  if (root === undefined) throw new Error('a family has a root')
  const bad = { ...root, input: { isBad: true, failsFirst: false } }
  const families = [[bad, ...children.map((child, index) => ({ ...child, onFailure: POLICIES[index] ?? 'cancel' }))]]
  for (let from = 1 + POLICIES.length; from < total; from += families.at(-1)?.length ?? total) {
    const isSecond = families.length === 1
    const size = Math.min(total - from, isSecond ? Math.ceil(total / 3) : random.integer(3, 30))
    const shape = isSecond ? wide : random.pick(SHAPES)
    families.push([...familyOf(shape(size, random), from, random)])
  }
  return { isLate: false, everyMs, families }
}

/** Plans small groups of jobs that depend on the most recently started job, and sometimes on earlier jobs too. */
export function planLate(total: number, random: SeededRandom): Plan {
  const families: PlannedJob[][] = []
  for (let from = 0; from < total; from += families.at(-1)?.length ?? total) {
    const size = Math.min(total - from, random.integer(1, 9))
    families.push(
      Array.from({ length: size }, (_, place) => {
        const others = Array.from({ length: random.integer(0, 2) }, () => random.integer(1, 20))
        return jobOf(from + place, [0, ...new Set(others)], random)
      }),
    )
  }
  return { isLate: true, everyMs: 0, families }
}
