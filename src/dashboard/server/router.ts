/** Finds the route of a method and a path in a table such as `{ 'GET jobs/:queue/:id': … }`. */
import type { Route, Routes } from './context.ts'

interface Line {
  readonly method: string
  readonly parts: readonly string[]
  readonly route: Route
}

export interface FoundRoute {
  readonly route: Route
  readonly params: Readonly<Record<string, string>>
}

export class Router {
  readonly #lines: readonly Line[]

  constructor(routes: Routes) {
    this.#lines = Object.entries(routes).map(([key, route]) => {
      const [method = '', path = ''] = key.split(' ')
      return { method, parts: path.split('/'), route }
    })
  }

  /** `parts` are decoded. Else the methods that the path has, none when there is no such path. */
  find(method: string, parts: readonly string[]): FoundRoute | readonly string[] {
    const exact = this.#lines.filter((line) => fits(line.parts, parts)).sort(byNames)
    // A proxy may have decoded the slash in the id of a job, which always comes last there.
    const fitting =
      exact.length > 0 ? exact : this.#lines.filter((line) => fits(line.parts, joined(parts, line.parts.length)))
    const line = fitting.find((each) => each.method === method)
    if (line === undefined) return fitting.map((each) => each.method)
    const values = joined(parts, line.parts.length)
    const named = line.parts.flatMap((part, index) =>
      part.startsWith(':') ? [[part.slice(1), values[index] ?? '']] : [],
    )
    return { route: line.route, params: Object.fromEntries(named) }
  }
}

/** All behind the last of `length` parts belongs to it. */
const joined = (parts: readonly string[], length: number): readonly string[] =>
  parts.length <= length ? parts : [...parts.slice(0, length - 1), parts.slice(length - 1).join('/')]

const fits = (pattern: readonly string[], parts: readonly string[]): boolean =>
  pattern.length === parts.length && pattern.every((part, index) => part.startsWith(':') || part === parts[index])

/** A word before a parameter in the same place. */
function byNames(a: Line, b: Line): number {
  const place = a.parts.findIndex((part, index) => part.startsWith(':') !== b.parts[index]?.startsWith(':'))
  return place === -1 ? 0 : a.parts[place]?.startsWith(':') ? 1 : -1
}
