/**
 * Imports a handler module, which may be TypeScript. It tries Node first and falls back to tsx if the project has it
 * installed. The fallback is needed because threads do not inherit the main program's loader, and Node neither
 * transpiles TypeScript syntax nor resolves `./other.js` to a `.ts` file.
 */
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath, pathToFileURL } from 'node:url'

/** Returns the path if the file exists. For a missing `.js` file, returns the matching `.ts` source if there is one. */
export function sourceOf(path: string): string {
  if (existsSync(path)) return path
  const source = path.replace(/\.([cm]?)js$/, '.$1ts')
  return existsSync(source) ? source : path
}

/**
 * Rejects with the module's own error. If Node cannot load the TypeScript, or treats an ES module as CommonJS, the
 * error also explains how to fix that.
 */
export async function importModule(href: string): Promise<object> {
  const path = fileURLToPath(href)
  const source = sourceOf(path)
  const sourceUrl = source === path ? href : pathToFileURL(source).href
  try {
    return (await import(sourceUrl)) as object
  } catch (error) {
    if (!needsLoader(error, sourceUrl)) throw isTreatedAsCommonJs(error) ? withEsModuleHint(error) : error
    const tsImport = await findTsx(sourceUrl)
    if (tsImport !== null) return tsImport(sourceUrl, sourceUrl)
    const advice = `Node ${process.versions.node} cannot load this module without a loader: install tsx in the project, or build the module`
    throw new Error(`${(error as Error).message}; ${advice}`, { cause: error })
  }
}

/** True for errors that tsx may fix. Node raises them before any code of the module has run. */
function needsLoader(error: unknown, href: string): boolean {
  const { code, url } = Object(error) as { readonly code?: unknown; readonly url?: unknown }
  if (code === 'ERR_UNKNOWN_FILE_EXTENSION') return true
  if (!/\.[cm]?ts$/.test(href)) return false
  // A TypeScript-style import fails with a URL. The error for a missing package has none.
  return error instanceof SyntaxError || (code === 'ERR_MODULE_NOT_FOUND' && url !== undefined && url !== href)
}

/** With `"type": "commonjs"` in `package.json`, which `npm init` writes, Node does not detect ES module syntax. */
const isTreatedAsCommonJs = (error: unknown): error is SyntaxError =>
  error instanceof SyntaxError &&
  /^(?:Unexpected token 'export'|Cannot use import statement outside|await is only valid)/.test(error.message)

function withEsModuleHint(cause: SyntaxError): SyntaxError {
  const advice = 'Node treats the file as CommonJS: run `npm pkg set type=module` in its package, or rename it to .mjs'
  return new SyntaxError(`${cause.message}; ${advice}`, { cause })
}

type TsImport = (href: string, parent: string) => Promise<object>

async function findTsx(href: string): Promise<TsImport | null> {
  let path: string
  try {
    path = createRequire(href).resolve('tsx/esm/api')
  } catch {
    return null
  }
  // `require.resolve` finds the CommonJS build, which Node 20 cannot use.
  const api = (await import(pathToFileURL(path.replace(/\.cjs$/, '.mjs')).href)) as { readonly tsImport: TsImport }
  return api.tsImport
}
