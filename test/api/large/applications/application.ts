/** Generates applications from the features in `features/`, and prints them as pseudocode. */
import { readdirSync } from 'node:fs'
import { fc } from '../../../support/fast-check.ts'
import { type Feature, indented, type Setting, type Statement, type Trait } from './feature.ts'

export interface Application {
  readonly features: readonly Feature[]
  readonly settings: readonly Setting[]
  readonly jobs: readonly Job[]
}

/** A job type with its handler. The application enqueues one job of each type when it starts. */
export interface Job {
  readonly name: string
  /** The jobs that come earlier in the same `enqueueMany` call. */
  readonly earlier: readonly Job[]
  readonly traits: readonly Trait[]
  readonly statements: readonly Statement[]
}

/** Loads the named features, or all of them. */
export async function loadFeatures(names?: readonly string[]): Promise<Feature[]> {
  const files = names?.map((name) => `${name}.ts`) ?? readdirSync(new URL('features', import.meta.url))
  const modules = files.sort().map((file) => import(new URL(`features/${file}`, import.meta.url).href))
  return (await Promise.all(modules)).map((module: { default: Feature }) => module.default)
}

const present = <T>(values: readonly (T | null | undefined)[]): T[] =>
  values.filter((value) => value !== null && value !== undefined)

/** The maximum number of statements in a handler, and in a block nested in one of them. */
const BLOCK_LENGTHS = [2, 2]
const JOBS_MAX = 6
const FOCUS_FACTOR = 10

function block(features: readonly Feature[], focus: Feature, lengths: readonly number[]): fc.Arbitrary<Statement[]> {
  const [maxLength, ...deeper] = lengths
  if (maxLength === undefined || focus.statement === undefined) return fc.constant([])
  const nested = block(features, focus, deeper)
  const kinds = present(features.map(({ statement }) => statement))
    .filter(({ needsNested }) => deeper.length > 0 || !needsNested)
    .map((statement) => ({
      weight: statement.weight * (statement === focus.statement ? FOCUS_FACTOR : 1),
      arbitrary: statement.arbitrary(nested),
    }))
  return kinds.length === 0 ? fc.constant([]) : fc.array(fc.oneof(...kinds), { maxLength })
}

/** Generates applications in which the statements of `focus` are more frequent than usual. */
function focusedOn(focus: Feature, features: readonly Feature[]): fc.Arbitrary<Application> {
  const job = fc.record({
    traits: fc.tuple(...present(features.map(({ trait }) => trait))).map(present),
    statements: block(features, focus, BLOCK_LENGTHS),
  })
  const settings = fc.tuple(...present(features.map(({ setting }) => setting))).map(present)
  // With `minLength: 1`, fast-check never removes the last job while it shrinks.
  const drafts = fc.array(job, { maxLength: JOBS_MAX }).filter(({ length }) => length > 0)
  return fc.tuple(drafts, settings).map(([drafts, settings]) => {
    const jobs: Job[] = []
    for (const draft of drafts) jobs.push({ ...draft, name: `job${jobs.length}`, earlier: [...jobs] })
    return { features, settings, jobs }
  })
}

/**
 * Each application focuses on one feature. An even mix would rarely produce situations that need the same statement
 * in several jobs, such as a join with two dead-lettered parents.
 */
export function applications(features: readonly Feature[]): fc.Arbitrary<Application> {
  const choices = features.map((focus) => ({
    weight: focus.statement?.weight ?? 0,
    arbitrary: focusedOn(focus, features),
  }))
  return choices.some(({ weight }) => weight > 0) ? fc.oneof(...choices) : focusedOn({}, features)
}

export function describeApplication({ settings, jobs }: Application): string {
  const jobLines = jobs.flatMap((job) => [
    [job.name, ...present(job.traits.map((trait) => trait.describe(job)))].join('; '),
    ...indented(job.statements),
  ])
  return [...settings.map(({ text }) => text), ...jobLines].join('\n')
}
