/** Reads the flags that Node was started with, from `NODE_OPTIONS` and the command line. */

/** In `NODE_OPTIONS`, double quotes keep spaces in a word, and a backslash inside them escapes the next character. */
function wordsOf(options: string): readonly string[] {
  const unquote = (quoted: string): string => quoted.slice(1, -1).replace(/\\(.)/g, '$1')
  return (options.match(/("(\\.|[^"\\])*"|[^ "])+/g) ?? []).map((word) => word.replace(/"(\\.|[^"\\])*"/g, unquote))
}

const LONG_NAMES: Readonly<Record<string, string>> = { '-r': '--require', '-C': '--conditions' }

/** Returns each flag as `--name` or `--name=value`. A later flag overrides an earlier one. */
export function parseFlags(words: readonly string[]): readonly string[] {
  const flags: string[] = []
  for (const word of words) {
    if (word.startsWith('-'))
      flags.push(word.replace(/^[^=]+/, (name) => LONG_NAMES[name] ?? name.replaceAll('_', '-')))
    else if (flags.length > 0) flags.push(`${flags.pop()}=${word}`)
  }
  return flags
}

export const nodeFlags = (): readonly string[] =>
  parseFlags([...wordsOf(process.env.NODE_OPTIONS ?? ''), ...process.execArgv])

/** Returns the module that a flag loads before the entry point, or null. */
export const preloadOf = (flag: string): string | null =>
  /^--(?:require|import|(?:experimental-)?loader)=(.+)/s.exec(flag)?.[1] ?? null

/** This environment variable is set while a handler thread or process runs the preloads that it has inherited. */
export const PRELOADING = 'HOLDFAST_PRELOADING'

/** How long a handler thread or process delays its exit after a crash, so that a preload can send its error report. */
export const PRELOAD_REPORT_MS = 1_000

function workingDirectory(): string {
  try {
    return process.cwd()
  } catch {
    // The folder has been deleted.
    return '/'
  }
}

/** The working directory when Holdfast was loaded. */
export const FIRST_FOLDER: string = /* @__PURE__ */ workingDirectory()

/** Returns 0 if the flag is not set. */
export function numericFlag(name: string): number {
  const flag = nodeFlags().findLast((each) => each.startsWith(`${name}=`))
  return Number(flag?.slice(name.length + 1)) || 0
}
