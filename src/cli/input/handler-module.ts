/**
 * Loads the handlers for `holdfast work` from a module's default export, in any of the forms that compilers produce.
 */
import { existsSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { importModule, sourceOf } from '../../core/import-module.ts'
import { HoldfastError, type WorkerOptions } from '../../index.ts'

/** The context belongs to the user. The CLI passes it through unchanged. */
export type ModuleOptions = WorkerOptions<unknown>

const EXTENSIONS = ['', '.js', '.mjs', '.cjs', '.ts', '.mts', '.cts']

const invalid = (path: string, problem: string, cause?: unknown): HoldfastError =>
  new HoldfastError('HANDLER_MODULE_INVALID', `${path}: ${problem}`, { details: { path }, cause })

export async function loadHandlers(path: string): Promise<ModuleOptions> {
  const files = EXTENSIONS.map((extension) => sourceOf(resolve(`${path}${extension}`))).filter((each) =>
    existsSync(each),
  )
  const file = files.find((each) => statSync(each).isFile())
  if (file === undefined) throw invalid(path, files.length === 0 ? 'the module does not exist' : 'expected a file')
  let loaded: object
  try {
    loaded = await importModule(pathToFileURL(file).href)
  } catch (cause) {
    throw invalid(path, `the module failed to load: ${cause instanceof Error ? cause.message : String(cause)}`, cause)
  }
  const options = optionsOf(defaultOf(loaded))
  if (options !== null) return options
  throw invalid(path, 'expected `export default` of an array of handlers, or of { handlers, ...worker options }')
}

/** A CommonJS module is imported as `default`. If it was compiled from ES syntax, it has its own `default` inside. */
function defaultOf(module: object): unknown {
  const exported: unknown = Reflect.get(module, 'default')
  return isObject(exported) && 'default' in exported ? exported.default : exported
}

function optionsOf(exported: unknown): ModuleOptions | null {
  if (Array.isArray(exported)) return { handlers: exported as ModuleOptions['handlers'] }
  if (!isObject(exported)) return null
  if ('handlers' in exported) return exported as ModuleOptions
  return 'contract' in exported && 'kind' in exported
    ? { handlers: [exported as ModuleOptions['handlers'][number]] }
    : null
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null
