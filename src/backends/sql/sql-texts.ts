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

/**
 * Returns all statements by file name without the extension. Each file is in the folder of the feature that runs it.
 */
export function statementsIn(texts: Texts): Texts {
  const paths = Object.keys(texts).filter((path) => !/^(include|migration)\//.test(path))
  return Object.fromEntries(paths.map((path) => [basename(path, '.sql'), textAt(texts, path)]))
}
