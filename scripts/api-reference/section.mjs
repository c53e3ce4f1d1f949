// Renders one declaration as Markdown: its signatures, its JSDoc, a table of its fields and a section per method.
import { simplified, withoutHelpers } from './helper-types.mjs'
import { WIDTH, wrapCode } from './wrap.mjs'

const KINDS = {
  TSDeclareFunction: 'function',
  TSInterfaceDeclaration: 'interface',
  TSTypeAliasDeclaration: 'type',
  ClassDeclaration: 'class',
  VariableDeclarator: 'const',
}
/** The variable names that the guides use for these interfaces. */
const RECEIVERS = [
  [/^(Holdfast|(Schedule|Topic|Stream|Step|Deduplication|Entity|Event|Metrics|Dashboard)Client)$/, 'hf'],
  [/^(Job|Step|Entity)Context$/, 'ctx'],
  [/^EntityRef$/, 'ref'],
  [/^JobLogger$/, 'ctx.log'],
  [/^EventStream$/, 'stream'],
]
/** The index explains these types once, so the signatures that use them do not link to them. */
const CONVENTIONAL = new Set(['AppContext', 'Duration', 'Instant', 'JobId', 'LibraryInstant'])
/** The unexported interfaces of these modules describe objects that a framework or a driver supplies. */
const FOREIGN_SHAPES = /\/(adapters\/(fastify|nest\/)|transactions\/)/
/** The type of a larger constant is its whole value, which another reference page presents as a table. */
const MAX_CONSTANT_LENGTH = 400

const typeOf = (node) => (node.id ?? node).typeAnnotation?.typeAnnotation
const isUnset = (type) => type?.type === 'TSUndefinedKeyword' || type?.typeName?.name === 'Unset'
/** Omits the `| Unset` or `| undefined` of an optional field, which the index explains once. */
function fieldTypeOf(member) {
  const type = typeOf(member)
  if (!member.optional || !isUnset(type?.types?.at(-1))) return type
  const last = type.types.at(-2)
  if (type.types.length > 2) return { ...type, start: type.types[0].start, end: last.end }
  return last.type === 'TSParenthesizedType' ? last.typeAnnotation : last
}
const functionOf = (node) => {
  if (typeOf(node)?.type === 'TSFunctionType') return typeOf(node)
  return [node, node.value].find((each) => each?.params !== undefined)
}

export function kindOf({ nodes: [node], isValue }) {
  // Users cannot construct a class that is exported only as a type.
  if (node.type === 'ClassDeclaration' && !isValue) return 'interface'
  return node.type === 'VariableDeclarator' && functionOf(node) ? 'function' : KINDS[node.type]
}

/** The heading includes the kind, because anchors ignore case and `jobMachine` must differ from `JobMachine`. */
export function headingOf(declaration) {
  const [entry = '', ...others] = declaration.entries
  return `${kindOf(declaration)} ${declaration.name}${entry.includes('/') && others.length === 0 ? ` (${entry})` : ''}`
}

/** Returns source text without `readonly` and `Unset`. */
function sourceOf(module, start, end) {
  return module.text
    .slice(start, end)
    .replaceAll(' | Unset', '')
    .replaceAll('?: Unset', '?: never')
    .replace(/import\("[^"]+"\)\.|\breadonly (?=\[?[\w$]+\??(:| in ))/g, '')
}

function oneLine(module, node) {
  if (!node) return ''
  return simplified(sourceOf(module, node.start, node.end))
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/\s+/g, ' ')
    .replace(/; \}/g, ' }')
}

function signatureOf(module, name, { typeParameters, params, returnType }) {
  const parameters = params.map((param) => oneLine(module, param))
  const tail = `)${returnType ? `: ${oneLine(module, returnType.typeAnnotation)}` : ''}`
  const generics = (typeParameters?.params ?? []).map((each) => ({ id: each.name.name, text: oneLine(module, each) }))
  const isLastUsed = () => new RegExp(`\\b${generics.at(-1).id}\\b`).test(`${parameters}${tail}`)
  // Omit the trailing type parameters that only helper types use.
  while (generics.length > 0 && !isLastUsed()) generics.pop()
  const head = generics.length === 0 ? `${name}(` : `${name}<${generics.map(({ text }) => text).join(', ')}>(`
  const short = `${head}${parameters.join(', ')}${tail}`
  if (short.length <= WIDTH || params.length === 0) return short
  return [head, ...parameters.map((parameter) => `  ${parameter},`), tail].join('\n')
}

/** Returns the members of a declaration. Members of a base interface that is not exported count as its own. */
function membersOf({ module, nodes: [node], isValue }) {
  const own = (node.body?.body ?? (node.type === 'VariableDeclarator' ? typeOf(node)?.members : undefined) ?? [])
    .filter((member) => member.accessibility !== 'private')
    .filter((member) => member.key?.type !== 'PrivateIdentifier')
    .filter((member) => isValue || !(member.kind === 'constructor' || member.static))
    .map((member) => ({ module, member }))
  return [...own, ...inlinedBasesOf({ module, nodes: [node] }).flatMap(membersOf)]
}

/** Returns the unexported base interfaces whose members the section of a declaration lists. */
export const inlinedBasesOf = ({ module, nodes: [node] }) =>
  (node.extends ?? []).map(({ expression }) => module.find(expression.name)).filter(isInlined)

const isInlined = (base) => base?.entries.length === 0 && kindOf(base) === 'interface'

function nameOf({ module, member }) {
  if (member.type === 'TSIndexSignature') return `[${oneLine(module, member.parameters[0])}]`
  return member.computed ? `[${oneLine(module, member.key)}]` : oneLine(module, member.key)
}

/** A function-valued option stays in the table with the other options. */
function isMethod(declaration, { member }) {
  if (member.kind === 'get') return false
  return Boolean(kindOf(declaration) === 'const' ? functionOf(member) : (member.params ?? member.value?.params))
}

/** Returns the methods of a declaration with their overloads, by the name that a caller writes. */
export function methodsOf(declaration) {
  const { name } = declaration
  const receiver = RECEIVERS.find(([pattern]) => pattern.test(name))?.[1] ?? name[0].toLowerCase() + name.slice(1)
  const methods = new Map()
  for (const each of membersOf(declaration).filter((one) => isMethod(declaration, one))) {
    const key = nameOf(each)
    const call = key === 'constructor' ? `new ${name}` : `${receiver}${key.startsWith('[') ? '' : '.'}${key}`
    methods.set(call, [...(methods.get(call) ?? []), each])
  }
  return methods
}

/** Only a method with JSDoc gets a heading. The others share one code block. */
export const isDescribed = (overloads) => overloads.some(({ module, member }) => module.docOf(member) !== '')

const isLargeConstant = (declaration) =>
  kindOf(declaration) === 'const' &&
  methodsOf(declaration).size === 0 &&
  oneLine(declaration.module, typeOf(declaration.nodes[0])).length > MAX_CONSTANT_LENGTH

const code = (text) => `\`\`\`ts\n${wrapCode(text)}\n\`\`\``
/** An `@example` is bare code, which extends to the next tag or to the end of the comment. */
const withExamples = (doc) => doc.replace(/@example\n(.*?)(?=\n+@|$)/gs, (_, text) => `Example:\n\n${code(text)}`)
const cell = (text) => text.replace(/\s+/g, ' ').replaceAll('|', '\\|')
const span = (text) => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``)

function table(rows) {
  if (rows.some((row) => !row.endsWith('|  |')))
    return ['| Field | Type | Description |', '|---|---|---|', ...rows].join('\n')
  return ['| Field | Type |', '|---|---|', ...rows.map((row) => row.slice(0, -'  |'.length))].join('\n')
}

/** `linkTo` returns the address of a declaration. The caller uses it to learn which types need a section. */
export function sectionOf(declaration, linkTo) {
  const { name, module, nodes } = declaration
  const [node] = nodes
  const kind = kindOf(declaration)
  const referencesIn = (from, part) =>
    withoutHelpers(from.referencesIn(part)).filter((each) => each !== declaration && each.name !== 'Unset')
  const links = (found) => [...new Set(found)].map((each) => `[\`${each.name}\`](${linkTo(each)})`).join(', ')
  const specific = (found) => found.filter((each) => !CONVENTIONAL.has(each.name))
  const related = (found) =>
    specific(found).length === 0 ? '' : `Types: ${links(specific(found))}`.replace(/, (?=\[)/g, ',\n')

  const overloads = (call, all) => [
    ...all.flatMap(({ module: from, member }) => [
      code(signatureOf(from, call, functionOf(member))),
      withExamples(from.docOf(member)),
    ]),
    related(all.flatMap(({ module: from, member }) => referencesIn(from, member))),
  ]

  function rowsOf({ module: from, member }, prefix = '') {
    const path = `${prefix}${nameOf({ module: from, member })}`
    const type = member.kind === 'get' ? (member.value ?? member).returnType.typeAnnotation : fieldTypeOf(member)
    const row = (text, more = '') =>
      `| \`${path}${member.optional ? '?' : ''}\` | ${cell(text)} | ${cell(`${from.docOf(member)} ${more}`).trim()} |`
    if (type?.members?.some((each) => from.docOf(each) !== '')) {
      return [row('`object`'), ...type.members.flatMap((each) => rowsOf({ module: from, member: each }, `${path}.`))]
    }
    const text = span(type ? oneLine(from, type) : oneLine(from, member.value ?? member))
    const found = [...new Set(referencesIn(from, member))]
    if (found.length === 1) return [row(`[${text}](${linkTo(found[0])})`)]
    return [row(text, specific(found).length === 0 ? '' : `See ${links(specific(found))}.`)]
  }

  /** Links a base such as `Omit<EnqueueOptions, 'runAt'>` to the first of Holdfast's types in it. */
  function baseOf(base) {
    const named = module.find((base.expression ?? base).name)
    const target = named ? withoutHelpers([named])[0] : referencesIn(module, base)[0]
    const text = span(oneLine(module, base))
    return target ? `[${text}](${linkTo(target)})` : text
  }

  function methods() {
    const all = [...methodsOf(declaration)]
    const bare = all.flatMap(([call, each]) => (isDescribed(each) ? [] : each.map((one) => ({ call, ...one }))))
    const signatures = bare.map(({ module: from, call, member }) => signatureOf(from, call, functionOf(member)))
    return [
      bare.length === 0 ? '' : code(signatures.join('\n')),
      related(bare.flatMap(({ module: from, member }) => referencesIn(from, member))),
      ...all.flatMap(([call, each]) => (isDescribed(each) ? [`### \`${call}()\``, ...overloads(call, each)] : [])),
    ]
  }

  function body() {
    if (kind === 'function') {
      const signatures = nodes.map((member) => ({ module, member }))
      return overloads(name, signatures)
    }
    const isForeign = isInlined(declaration) && FOREIGN_SHAPES.test(module.path) && module.docOf(node) !== ''
    if (isForeign || isLargeConstant(declaration)) return [module.docOf(node)]
    if (kind === 'type' || (kind === 'const' && methodsOf(declaration).size === 0)) {
      const text = sourceOf(module, node.start, node.end)
        .replace(/^(export )?(declare )?|;$/gm, '')
        .replace(/^( {4})+/gm, (indent) => indent.slice(indent.length / 2))
      const isLongUnion = node.typeAnnotation?.type === 'TSUnionType' && text.length > WIDTH && !text.includes('/*')
      const union = () => node.typeAnnotation.types.map((each) => `\n  | ${oneLine(module, each)}`).join('')
      const shown = isLongUnion ? `type ${name}${oneLine(module, node.typeParameters)} =${union()}` : text
      return [code(shown), module.docOf(node), related(referencesIn(module, node))]
    }
    const bases = (node.extends ?? []).filter(({ expression }) => !isInlined(module.find(expression.name)))
    const parents = [...bases, node.superClass].filter(Boolean).map(baseOf)
    const rows = membersOf(declaration)
      .filter((each) => !isMethod(declaration, each))
      .flatMap((each) => rowsOf(each))
    return [
      node.typeParameters ? code(`${kind} ${name}${oneLine(module, node.typeParameters)}`) : '',
      module.docOf(node),
      parents.length === 0 ? '' : `Extends ${parents.join(',\n')}.`,
      rows.length === 0 ? '' : table(rows),
      ...methods(),
    ]
  }

  const text = [`## ${headingOf(declaration)}`, ...body()].filter(Boolean).join('\n\n')
  // A page groups its unexported types under one heading.
  return declaration.entries.length === 0 ? text.replace(/^##/gm, '###') : text
}
