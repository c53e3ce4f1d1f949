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

const INCLUDE = /^--@include (\w+)(,?)$/gm

/** Replaces each `--@include name` line with the contents of `include/name.sql`. A trailing comma is kept. */
const withIncludes = (texts: Texts, text: string): string =>
  text.replace(
    INCLUDE,
    (_line, name: string, comma: string) => withIncludes(texts, textAt(texts, `include/${name}.sql`).trim()) + comma,
  )

/**
 * Returns all statements by file name without the extension, with their includes expanded. Each file is in the folder
 * of the feature that runs it.
 */
export function statementsIn(texts: Texts): Texts {
  const paths = Object.keys(texts).filter((path) => !/^(include|migration)\//.test(path))
  return Object.fromEntries(paths.map((path) => [basename(path, '.sql'), withIncludes(texts, textAt(texts, path))]))
}
