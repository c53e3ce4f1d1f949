/**
 * Converts the repository's files into the site's pages, in the same folders. Each example file and folder gets a page
 * too, so that no link depends on where the repository is hosted.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'

const SOURCES = /^(README\.md|CHANGELOG\.md|SECURITY\.md|LICENSE-|docs(?!\/internals)\b|examples\b)/
/** Hidden files, and the packages, builds and data that running an example creates. */
const LOCAL = /^(\..*|node_modules|dist|package-lock\.json|.*-data|.*\.(db|db-wal|db-shm|tgz|tsbuildinfo))$/
const IMAGE = /\.(svg|webp|png|jpe?g|gif)$/
const CODE_OR_LINK = /(`+)[\s\S]*?\1|(\]\(|\b(?:href|src|srcset)=")([^\s)"#:]+)(?=[\s)"#])/g

function filesIn(root, folder = '') {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name)
    if (!SOURCES.test(path) || LOCAL.test(entry.name)) return []
    return entry.isDirectory() ? filesIn(root, path) : [path]
  })
}

/** Returns the content of every page and image, by its path in the site. */
export function collectPages(root) {
  const files = filesIn(root)
  const folders = new Set(files.filter((file) => file.startsWith('examples/')).map(posix.dirname))
  const targets = new Map([
    ...files.map((file) => [file, pathOf(file)]),
    ...[...folders, 'docs'].map((folder) => [folder, `${folder}/index.md`]),
  ])

  const pages = new Map()
  for (const file of files) {
    const content = readFileSync(join(root, file))
    if (IMAGE.test(file)) pages.set(file, content)
    else if (file.endsWith('.md')) pages.set(pathOf(file), adapt(relink(String(content), file, targets)))
    else pages.set(pathOf(file), sourcePage(file, String(content)))
  }
  for (const folder of folders) {
    const index = `${folder}/index.md`
    const list = [...targets]
      .filter(([file, page]) => posix.dirname(file) === folder && page !== index)
      .map(([file, page]) => `- [${posix.basename(file)}](./${posix.relative(folder, page)})\n`)
    pages.set(index, `${pages.get(index) ?? `# ${folder}\n`}\n## Source files\n\n${list.sort().join('')}`)
  }
  return pages
}

function pathOf(file) {
  if (IMAGE.test(file)) return file
  if (file.endsWith('.md')) return file.replace(/README\.md$/, 'index.md')
  // With its extension in the name, a page would be taken for a download.
  return `${file.replaceAll('.', '-')}.md`
}

function sourcePage(file, code) {
  const language = posix.extname(file).replace(/^\.([cm](?=[jt]s$))?/, '') || 'text'
  const fence = '`'.repeat(6)
  return `# ${file}\n\n${fence}${language}\n${code.trimEnd()}\n${fence}\n`
}

/** Leaves an unknown target unchanged, for the link check to report. */
function relink(markdown, file, targets) {
  const folder = posix.dirname(file)
  return markdown.replace(CODE_OR_LINK, (match, _ticks, opening, path) => {
    const target = path && targets.get(posix.join(folder, path).replace(/\/$/, ''))
    if (!target) return match
    const link = `./${posix.relative(folder, target)}`
    return opening + (opening === 'href="' ? link.replace(/\.md$/, '.html') : link)
  })
}

function adapt(markdown) {
  // VitePress ends a paragraph at a line that starts with <source>, which would split a linked picture.
  return tabulateStates(markdown).replace(/<picture>.*?<\/picture>/gs, (picture) => picture.replace(/\r?\n/g, ' '))
}

/** Shows a Mermaid state diagram as a table, which fits a phone and needs no renderer. */
function tabulateStates(markdown) {
  return markdown.replace(/```mermaid\s+stateDiagram[^`]*```/g, (diagram) => {
    const rows = [...diagram.matchAll(/(\S+) --> (\w+)(?:: (.+))?/g)].map(
      ([, from, to, event = '']) => `| ${from === '[*]' ? '(new)' : `\`${from}\``} | ${event} | \`${to}\` |`,
    )
    return ['| From | Event | To |', '|---|---|---|', ...rows].join('\n')
  })
}
