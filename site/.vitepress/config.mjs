/** The VitePress settings. build.mjs writes the pages into `srcDir` first. */
import { readFileSync } from 'node:fs'
import { slug } from 'github-slugger'
import { defineConfig } from 'vitepress'
import { search } from '../search.mjs'

const readJson = (path) => JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'))
const { description, version } = readJson('../../package.json')

/** Makes plain Markdown mean the same as on GitHub. */
function plainMarkdown(md) {
  const { rules } = md.renderer
  // Vue would evaluate {{ … }}.
  for (const name of ['text', 'code_inline']) {
    const render = rules[name]
    rules[name] = (...args) => render(...args).replaceAll('{{', '&#123;&#123;')
  }
}

/** Marks the flags in inline code, because a browser would break a line at their hyphens. */
function unbreakableFlags(md) {
  const render = md.renderer.rules.code_inline
  md.renderer.rules.code_inline = (...args) =>
    render(...args).replace(/(?<![\w-])--?[a-z][\w-]*/gi, '<span class="flag">$&</span>')
}

export default defineConfig({
  title: 'Holdfast',
  description,
  base: `/${process.env.SITE_BASE ?? ''}/`.replace(/\/+/g, '/'),
  srcDir: '.pages',
  outDir: 'dist',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  metaChunk: true,
  // links.mjs checks the links instead, with their anchors.
  ignoreDeadLinks: true,
  markdown: {
    anchor: { slugify: (title) => slug(title) },
    attrs: { disable: true },
    config: (md) => md.use(plainMarkdown).use(unbreakableFlags),
  },
  // The source of an example has up to 120 columns, and no headings for an outline.
  transformPageData({ relativePath, frontmatter }) {
    if (/^examples\/(?!(.*\/)?index\.md$)/.test(relativePath)) frontmatter.aside = false
  },
  vite: {
    // The root's tsconfig.json is for a newer compiler.
    esbuild: { tsconfigRaw: '{}' },
    // The search index is one large chunk, which loads when the search opens.
    build: { chunkSizeWarningLimit: 2000 },
  },
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/docs/' },
      { text: 'API', link: '/docs/reference/api' },
      { text: 'Examples', link: '/examples/' },
      { text: version, link: '/CHANGELOG' },
    ],
    sidebar: readJson('../sidebar.json'),
    outline: [2, 3],
    search,
  },
})
