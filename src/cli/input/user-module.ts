/** Loads an application module that is named on the command line: the handlers of `work`, `--codec` or `--blobs`. */
import { existsSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { importModule, sourceOf } from '../../core/import-module.ts'
import { type ConnectOptions, HoldfastError } from '../../index.ts'
import { type FlagValues, textFlag } from './arguments.ts'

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

/** The options of `connect` that come from a module, each with an example of its value. */
const MODULE_OPTIONS = { codec: 'encryption({ current, keys })', blobs: 'fileBlobs(folder)' } as const

/** Loads the export `name` from the module in the flag of that name, or else in its environment variable. */
export async function loadOption<Name extends keyof typeof MODULE_OPTIONS>(
  { flags, env }: { readonly flags: FlagValues; readonly env: NodeJS.ProcessEnv },
  name: Name,
): Promise<ConnectOptions[Name] | undefined> {
  const path = textFlag(flags, name) ?? env[`HOLDFAST_${name.toUpperCase()}`]
  if (path === undefined || path === '') return undefined
  // The exports of a CommonJS module may be visible only through `default`.
  const loaded = (await loadModule(path)) as ConnectOptions & { readonly default?: ConnectOptions }
  const value = loaded[name] ?? loaded.default?.[name]
  if (value === undefined) throw invalidModule(path, `expected \`export const ${name} = ${MODULE_OPTIONS[name]}\``)
  return value
}
