/** Parses a Lua file, and finds the names that each part of it refers to. */
import luaparse, { type Expression, type Identifier, type Node, type Statement } from 'luaparse'

/**
 * The references of each part of a file. A part is the code that runs when the file loads (`lib/bulk`), an export
 * (`lib/bulk.write`) or a top-level local (`lib/bulk#write`). A reference is a part, a name of the key map (`Key.runs`)
 * or a free name (`redis`).
 */
export type References = Map<string, Set<string>>

/** The part that a local stands for, and the modules that it may hold. */
type Scope = Map<string, { readonly part?: string; readonly modules?: readonly string[] }>

/** Stands for a module that the variant does not load. */
const NOT_LOADED = 'not/loaded'

function requiredPath(node: Node): string | undefined {
  if (node.type !== 'CallExpression' || node.base.type !== 'Identifier' || node.base.name !== 'require')
    return undefined
  const [path] = node.arguments
  return path?.type === 'StringLiteral' ? path.raw.slice(1, -1) : undefined
}

function keyMapName(node: Node): string | undefined {
  const isMember = node.type === 'MemberExpression' && node.base.type === 'Identifier' && node.base.name
  return isMember && /^[A-Z][a-z]/.test(isMember) ? `${isMember}.${node.identifier.name}` : undefined
}

/** Skips the code that `constants`, such as `Variant.TOPIC`, rule out. */
export function findReferences(path: string, text: string, constants: ReadonlyMap<string, boolean>): References {
  const references: References = new Map([[path, new Set()]])
  const top: Scope = new Map()
  let current = path
  const refer = (name: string): unknown => references.get(current)?.add(name)

  function inPart(part: string, visitPart: () => void): void {
    references.set(part, new Set())
    current = part
    visitPart()
    current = path
  }

  /** Returns undefined if only a run can tell. */
  function truthOf(node: Expression): boolean | undefined {
    if (requiredPath(node) !== undefined) return true
    if (node.type === 'UnaryExpression' && node.operator === 'not') {
      const truth = truthOf(node.argument)
      return truth === undefined ? undefined : !truth
    }
    if (node.type !== 'LogicalExpression') return constants.get(keyMapName(node) ?? '')
    const left = truthOf(node.left)
    return left === (node.operator === 'and') ? truthOf(node.right) : left
  }

  function modulesIn(node: Expression | undefined, scope: Scope): readonly string[] {
    if (node === undefined) return []
    if (node.type === 'Identifier') return scope.get(node.name)?.modules ?? []
    if (node.type !== 'LogicalExpression') return [requiredPath(node) ?? []].flat()
    const [truth, right] = [truthOf(node.left), modulesIn(node.right, scope)]
    if (node.operator === 'and') return truth === false ? right.map(() => NOT_LOADED) : right
    return [...(truth === false ? [] : modulesIn(node.left, scope)), ...(truth ? [] : right)]
  }

  function declare({ name }: Identifier, scope: Scope, modules: readonly string[] = []): void {
    if (scope === top) references.set(`${path}#${name}`, new Set())
    scope.set(name, scope === top ? { part: `${path}#${name}`, modules } : { modules })
  }

  /** Returns whether the block is certain to return. */
  function visitBlock(body: readonly Statement[], outer: Scope, variables: readonly Node[] = []): boolean {
    const scope = new Map(outer)
    for (const variable of variables) if (variable.type === 'Identifier') declare(variable, scope)
    return body.some((statement) => visitStatement(statement, scope))
  }

  function visitStatement(node: Statement, scope: Scope): boolean {
    if (node.type !== 'IfStatement') {
      visit(node, scope)
      return node.type === 'ReturnStatement'
    }
    let returns = true
    for (const clause of node.clauses) {
      if (clause.type !== 'ElseClause') visit(clause.condition, scope)
      const truth = clause.type === 'ElseClause' || truthOf(clause.condition)
      if (truth !== false) returns = visitBlock(clause.body, scope) && returns
      if (truth) return returns
    }
    return false
  }

  function visitAll(values: readonly unknown[], scope: Scope): void {
    for (const value of values.flat()) if (typeof value === 'object' && value !== null) visit(value as Node, scope)
  }

  function visit(node: Node, scope: Scope): unknown {
    const name = requiredPath(node) ?? keyMapName(node)
    if (name !== undefined) return refer(name)
    switch (node.type) {
      case 'Identifier':
        return refer(scope.has(node.name) ? (scope.get(node.name)?.part ?? current) : node.name)
      case 'MemberExpression':
        for (const module of modulesIn(node.base, scope)) refer(`${module}.${node.identifier.name}`)
        return visit(node.base, scope)
      case 'TableKeyString':
        return visit(node.value, scope)
      case 'LogicalExpression':
        return visitAll(truthOf(node.left) === (node.operator === 'or') ? [node.left] : [node.left, node.right], scope)
      case 'LocalStatement':
        visitAll(node.init, scope)
        return node.variables.map((variable, index) => declare(variable, scope, modulesIn(node.init[index], scope)))
      case 'FunctionDeclaration': {
        const visitBody = (): boolean => visitBlock(node.body, scope, node.parameters)
        const local = node.isLocal && node.identifier?.type === 'Identifier' ? node.identifier : null
        if (local === null) visitAll([node.identifier], scope)
        else declare(local, scope)
        return local !== null && scope === top ? inPart(`${path}#${local.name}`, visitBody) : visitBody()
      }
      case 'ForNumericStatement':
        visitAll([node.start, node.end, node.step], scope)
        return visitBlock(node.body, scope, [node.variable])
      case 'ForGenericStatement':
        visitAll(node.iterators, scope)
        return visitBlock(node.body, scope, node.variables)
      case 'WhileStatement':
        visit(node.condition, scope)
        return visitBlock(node.body, scope)
      case 'RepeatStatement':
        // The condition sees the locals of the body.
        return visitBlock([...node.body, { type: 'ReturnStatement', arguments: [node.condition] }], scope)
      case 'DoStatement':
        return visitBlock(node.body, scope)
      default:
        return visitAll(Object.values(node), scope)
    }
  }

  const isModule = !/^--!/m.test(text)
  for (const statement of luaparse.parse(text, { comments: false, luaVersion: '5.1' }).body) {
    const exported = isModule && statement.type === 'ReturnStatement' ? statement.arguments[0] : undefined
    if (exported?.type !== 'TableConstructorExpression') visitStatement(statement, top)
    else
      for (const field of exported.fields)
        if (field.type === 'TableKeyString') inPart(`${path}.${field.key.name}`, () => visit(field.value, top))
  }
  for (const [part, names] of references) names.delete(part)
  return references
}

/** Returns everything that `start` refers to, directly or through other parts. */
export function reachableFrom(start: string, referencesOf: (part: string) => Iterable<string>): ReadonlySet<string> {
  const reached = new Set(referencesOf(start))
  for (const part of reached) for (const name of referencesOf(part)) reached.add(name)
  return reached
}
