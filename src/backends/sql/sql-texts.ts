/** The texts of a store's `.sql` files, as the build has made a module of them. */
import { basename } from 'node:path'
import { HoldfastError } from '../../core/errors.ts'

/** By the path of the file, such as `jobs/enqueue/job_add.sql`. */
export type Texts = Readonly<Record<string, string>>

/** Throws INTERNAL when there is no such file. */
export function textAt(texts: Texts, path: string): string {
  const text = texts[path]
  if (text === undefined) throw new HoldfastError('INTERNAL', `${path}: there is no such file in this build`)
  return text
}

/** The texts of all statements by file name, without the extension. A statement is in the folder of the feature that runs it. */
export function statementsIn(texts: Texts): Texts {
  const paths = Object.keys(texts).filter((path) => !/^(include|migration)\//.test(path))
  return Object.fromEntries(paths.map((path) => [basename(path, '.sql'), textAt(texts, path)]))
}
