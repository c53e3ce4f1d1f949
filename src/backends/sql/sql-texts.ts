/**
 * Reads a backend's `.sql` files, which the build compiles into a module. A file holds the statements of one feature:
 *
 * - `-- name: job_get` starts a statement. Both dialects must have it, unless `(SQLite only)` or `(PostgreSQL only)`
 *   follows the name. The build checks that, and generates the type `StatementName`.
 * - `-- fragment: unindexed(column)` starts a piece of SQL that any file of the dialect can use. Parameters are
 *   optional, and the fragment refers to them as `{column}`.
 * - `@unindexed(job.state)` inserts a fragment into an expression. On a line of its own, write `--@include name`.
 * - `@each_option({column})` lists the columns of the job options (see `jobs/option-columns.ts`).
 * - `--! reversible` also defines `NAME_ascending`, which sorts by ascending `seq`.
 *
 * A statement should read as written, so fragments are for shared SQL, such as conditions and column lists. A fragment
 * is used at least twice and is not a constant. It may use other fragments only if those use none. The generated
 * `@each_option` lists do not count. `test/unit/backends/sql/fragments.test.ts` checks these rules.
 *
 * Each backend's `statement.ts` describes its other `--!` headers.
 */
import { HoldfastError } from '../../core/errors.ts'
import { withOptionColumns } from './jobs/option-columns.ts'

/** File contents by path, such as `jobs/finish.sql`. */
export type Texts = Readonly<Record<string, string>>

/** Throws INTERNAL if the file does not exist. */
export function textAt(texts: Texts, path: string): string {
  const text = texts[path]
  if (text === undefined) throw new HoldfastError('INTERNAL', `${path}: there is no such file in this build`)
  return text
}

/** Returns the comma-separated values of a statement's `--! name:` headers. A long list may repeat the header. */
export const headerValues = (statement: string, name: string): readonly string[] =>
  [...statement.matchAll(new RegExp(`^--! ${name}: (.*)$`, 'gm'))].flatMap(([, list = '']) => list.split(/,\s*/))

/** A statement or a fragment. */
interface Section {
  readonly isFragment: boolean
  readonly isReversible: boolean
  readonly parameters: readonly string[]
  readonly text: string
}

const SECTION_START = /^(?=-- (?:name|fragment): )/m
const SECTION_TITLE = /^-- (name|fragment): (\w+)(?:\((.*)\))?/
const COMMENT_LINE = /^ *--(?: .*)?\r?\n/gm
/** An argument may contain one level of parentheses. */
const FRAGMENT_USE = /(?:--@include |@)(\w+)(?:\(((?:[^()]|\([^()]*\))*)\))?/g
const ARGUMENT_SEPARATOR = /, (?![^(]*\))/

/** Returns all statements and fragments by name, without comment lines. Fragments are not yet inserted. */
export function sectionsIn(texts: Texts): ReadonlyMap<string, Section> {
  const sections = new Map<string, Section>()
  for (const section of Object.values(texts).flatMap((file) => file.split(SECTION_START))) {
    const [, kind, name, parameters] = SECTION_TITLE.exec(section) ?? []
    if (name === undefined) continue
    sections.set(name, {
      isFragment: kind === 'fragment',
      isReversible: /^--! reversible$/m.test(section),
      parameters: parameters?.split(', ') ?? [],
      get text() {
        return withOptionColumns(section.replace(COMMENT_LINE, '').trim())
      },
    })
  }
  return sections
}

function withFragments(text: string, sections: ReadonlyMap<string, Section>): string {
  return text.replace(FRAGMENT_USE, (use, name: string, list: string | undefined) => {
    const fragment = sections.get(name)
    const values = list?.split(ARGUMENT_SEPARATOR) ?? []
    if (fragment?.isFragment !== true || fragment.parameters.length !== values.length)
      throw new HoldfastError('INTERNAL', `${use}: no SQL fragment has this name and this number of parameters`)
    const filled = fragment.text.replace(
      /\{(\w+)\}/g,
      (other, key) => values[fragment.parameters.indexOf(key)] ?? other,
    )
    return withFragments(filled, sections)
  })
}

/** Returns a function for each statement that builds its text. A process runs only a few of the statements. */
export function statementBuildersIn(texts: Texts): ReadonlyMap<string, () => string> {
  const sections = sectionsIn(texts)
  const builders = new Map<string, () => string>()
  for (const [name, section] of sections) {
    if (section.isFragment) continue
    const build = (): string => withFragments(section.text, sections)
    builders.set(name, build)
    if (section.isReversible) builders.set(`${name}_ascending`, () => build().replaceAll('seq DESC', 'seq'))
  }
  return builders
}

/** Returns all statements by name, with their fragments inserted and without comment lines. */
export const statementsIn = (texts: Texts): Texts =>
  Object.fromEntries([...statementBuildersIn(texts)].map(([name, build]) => [name, build()]))
