/** Access to the contents of a backend's `.sql` files, which the build compiles into a module. */
import { basename } from 'node:path'
import { HoldfastError } from '../../core/errors.ts'

/** File contents by path, such as `jobs/enqueue/job_add.sql`. */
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

const fileName = (path: string): string => basename(path, '.sql')

const INCLUDE = /^ *--@include (\w+)(,?)$/gm
const FRAGMENT_PATH = /(?:^|\/)include\//

/** Replaces each `--@include name` line with the fragment of that name. A trailing comma is kept. */
const withIncludes = (fragments: Texts, text: string): string =>
  text.replace(INCLUDE, (_line, name, comma) => withIncludes(fragments, textAt(fragments, name).trim()) + comma)

/**
 * Returns all statements by file name without the extension, with their includes expanded. Each file is in the folder
 * of the feature that runs it. A file in any folder named `include` is a fragment, which every statement can include.
 * A file with the header `--! reversible` also defines `NAME_ascending`, which sorts by ascending `seq`.
 */
export function statementsIn(texts: Texts): Texts {
  const files = Object.entries(texts).filter(([path]) => !path.startsWith('migration/'))
  const fragmentFiles = files.filter(([path]) => FRAGMENT_PATH.test(path))
  const statementFiles = files.filter(([path]) => !FRAGMENT_PATH.test(path))
  const fragments = Object.fromEntries(fragmentFiles.map(([path, text]) => [fileName(path), text]))
  const statements: Record<string, string> = {}
  for (const [path, file] of statementFiles) {
    const text = withIncludes(fragments, file)
    statements[fileName(path)] = text
    if (/^--! reversible$/m.test(file)) statements[`${fileName(path)}_ascending`] = text.replaceAll('seq DESC', 'seq')
  }
  return statements
}
