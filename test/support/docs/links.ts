/** Finds and checks the relative links of Markdown pages. */
import { existsSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'

const proseOf = (path: string): string => readFileSync(path, 'utf8').replace(/^ *```[\s\S]*?^ *```/gm, '')

/** Returns the anchors that GitHub gives to the headings of a page, and those that the page declares with `<a id>`. */
export function anchorsOf(page: string): string[] {
  const prose = proseOf(page)
  const slugs = [...prose.matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  )
  const numbered = slugs.map((slug, index) => {
    const earlier = slugs.slice(0, index).filter((each) => each === slug).length
    return earlier === 0 ? slug : `${slug}-${earlier}`
  })
  return [...numbered, ...[...prose.matchAll(/<a id="([^"]+)"/g)].map(([, id = '']) => id)]
}

/** Returns the local targets of a page's Markdown links and of its `href`, `src` and `srcset` attributes. */
export const linksOf = (page: string) =>
  [...proseOf(page).matchAll(/\]\(([^)\s]+)\)|<[^<>`]*?\b(?:href|src|srcset)="([^"\s]+)/g)]
    .map(([, markdown, html]) => markdown ?? html ?? '')
    .filter((link) => !/^[a-z]+:/.test(link))
    .map((link) => {
      const [target = '', heading] = link.split('#')
      return { link, heading, path: target === '' ? page : join(page, '..', target) }
    })

/** Returns the links to a missing file or heading, each with the path of its page from `root`. */
export const brokenLinks = (root: string, pages: readonly string[]): string[] =>
  pages.flatMap((page) =>
    linksOf(page)
      .filter(({ path, heading }) => !existsSync(path) || (heading !== undefined && !anchorsOf(path).includes(heading)))
      .map(({ link }) => `${relative(root, page)}: ${link}`),
  )
