/** What the module holds that `holdfast work` is given: its default export, in whatever form compilers leave it. */
import { existsSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { importModule, sourceOf } from '../../core/import-module.ts'
import { HoldfastError, type WorkerOptions } from '../../index.ts'

/** The context is the user's own; the command line hands it through unread. */
export type ModuleOptions = WorkerOptions<unknown>

const ENDINGS = ['', '.js', '.mjs', '.cjs', '.ts', '.mts', '.cts']

const invalid = (path: string, problem: string, cause?: unknown): HoldfastError =>
  new HoldfastError('HANDLER_MODULE_INVALID', `${path}: ${problem}`, { details: { path }, cause })

export async function loadHandlers(path: string): Promise<ModuleOptions> {
  const files = ENDINGS.map((ending) => sourceOf(resolve(`${path}${ending}`))).filter((each) => existsSync(each))
  const file = files.find((each) => statSync(each).isFile())
  if (file === undefined) throw invalid(path, files.length === 0 ? 'the module does not exist' : 'expected a file')
  let loaded: object
  try {
    loaded = await importModule(pathToFileURL(file).href)
  } catch (cause) {
    throw invalid(path, `the module does not load: ${cause instanceof Error ? cause.message : String(cause)}`, cause)
  }
  const options = optionsOf(defaultOf(loaded))
  if (options !== null) return options
  throw invalid(path, 'expected `export default` of an array of handlers, or of { handlers, ...worker options }')
}

/** A CommonJS module arrives as `default`, and one compiled from ES syntax keeps its own inside. */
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
