/** Loads an application module that is named on the command line: the handlers of `work`, or the `--codec`. */
import { existsSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { importModule, sourceOf } from '../../core/import-module.ts'
import { type Codec, HoldfastError } from '../../index.ts'

const EXTENSIONS = ['', '.js', '.mjs', '.cjs', '.ts', '.mts', '.cts']

export const invalidModule = (path: string, problem: string, cause?: unknown): HoldfastError =>
  new HoldfastError('HANDLER_MODULE_INVALID', `${path}: ${problem}`, { details: { path }, cause })

export async function loadModule(path: string): Promise<object> {
  const files = EXTENSIONS.map((extension) => sourceOf(resolve(`${path}${extension}`))).filter(existsSync)
  const file = files.find((candidate) => statSync(candidate).isFile())
  if (file === undefined)
    throw invalidModule(path, files.length === 0 ? 'the module does not exist' : 'expected a file')
  try {
    return await importModule(pathToFileURL(file).href)
  } catch (cause) {
    throw invalidModule(
      path,
      `the module failed to load: ${cause instanceof Error ? cause.message : String(cause)}`,
      cause,
    )
  }
}

/** The exports of a CommonJS module may be visible only through `default`. */
export async function loadCodec(path: string): Promise<Codec> {
  const loaded = (await loadModule(path)) as { readonly codec?: Codec; readonly default?: { readonly codec?: Codec } }
  const codec = loaded.codec ?? loaded.default?.codec
  if (codec === undefined) throw invalidModule(path, 'expected `export const codec = encryption({ current, keys })`')
  return codec
}
