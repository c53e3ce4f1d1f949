/**
 * Reads a backend's `.sql` files, which the build compiles into a module. A file holds the statements of one feature:
 *
 * - `-- name: job_get` starts a statement. Both dialects must have it, unless `(SQLite only)` or `(PostgreSQL only)`
 *   follows the name. The build checks that, and generates the type `StatementName`.
 * - `-- fragment: by_id` starts a piece of SQL that any file of the dialect can include.
 * - `--@include by_id` inserts a fragment. A trailing comma is kept.
 * - `--! reversible` also defines `NAME_ascending`, which sorts by ascending `seq`.
 *
 * Each backend's `statement.ts` describes its other `--!` headers.
 */
import { HoldfastError } from '../../core/errors.ts'

/** File contents by path, such as `jobs/finish.sql`. */
export type Texts = Readonly<Record<string, string>>

/** Throws INTERNAL if the file or section does not exist. */
export function textAt(texts: Texts, path: string): string {
  const text = texts[path]
  if (text === undefined) throw new HoldfastError('INTERNAL', `${path}: there is no such SQL text in this build`)
  return text
}

/** Returns the comma-separated values of a statement's `--! name:` headers. A long list may repeat the header. */
export const headerValues = (statement: string, name: string): readonly string[] =>
  [...statement.matchAll(new RegExp(`^--! ${name}: (.*)$`, 'gm'))].flatMap(([, list = '']) => list.split(/,\s*/))

const SECTION_START = /^-- (name|fragment): (\w+).*\n/m
const INCLUDE = /^ *--@include (\w+)(,?)$/gm

/** Returns the text of every section of one kind, by name. */
function sectionsIn(texts: Texts, kind: 'name' | 'fragment'): Texts {
  const sections: Record<string, string> = {}
  for (const file of Object.values(texts)) {
    // The file's own comment comes first, and then the kind, name and text of each section.
    const parts = file.split(SECTION_START)
    for (let index = 1; index < parts.length; index += 3) {
      const [sectionKind, name = '', text = ''] = parts.slice(index, index + 3)
      if (sectionKind === kind) sections[name] = text.trim()
    }
  }
  return sections
}

const withIncludes = (fragments: Texts, text: string): string =>
  text.replace(INCLUDE, (_line, name, comma) => withIncludes(fragments, textAt(fragments, name)) + comma)

/** Returns all statements by name, with their includes expanded. */
export function statementsIn(texts: Texts): Texts {
  const fragments = sectionsIn(texts, 'fragment')
  const statements: Record<string, string> = {}
  for (const [name, section] of Object.entries(sectionsIn(texts, 'name'))) {
    const text = withIncludes(fragments, section)
    statements[name] = text
    if (/^--! reversible$/m.test(section)) statements[`${name}_ascending`] = text.replaceAll('seq DESC', 'seq')
  }
  return statements
}
