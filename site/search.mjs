/**
 * Tunes the local search for questions in plain words. VitePress sends these functions to the browser as source text,
 * so none that runs there may use an import or a name from outside its own body.
 */
import { readFileSync } from 'node:fs'

const pages = JSON.parse(readFileSync(new URL('keywords.json', import.meta.url), 'utf8'))

/** Synonyms and other queues' terms for the subject of a section, by the section's path in the site. */
export const keywords = new Map(
  Object.entries(pages).flatMap(([page, sections]) =>
    Object.entries(sections).map(([anchor, words]) => [`docs/${page}.html#${anchor}`, words]),
  ),
)

/** A heading, with the anchors directly before it. */
const SECTION_START = /(<a id="[^"]+"><\/a>(\s|<\/?p>)*)*<h\d /g
/** The keywords of the rendered pages, by the path of a heading. */
const sectionKeywords = new Map()

/**
 * Renders a page for the index, which has one entry per heading. The keywords of an `<a id>` anchor go to the heading
 * that directly follows the anchor, or else to the section that contains it.
 */
function renderPage(source, env, md) {
  if (/^(examples\/|LICENSE)/.test(env.relativePath)) return ''
  const html = md.render(source, env)
  const page = env.relativePath.replace(/\.md$/, '.html')
  for (const section of html.replace(SECTION_START, '\0$&').split('\0')) {
    const words = [...section.matchAll(/<(?:a|h\d) id="([^"]+)"/g)].flatMap(
      ([, id]) => keywords.get(`${page}#${id}`) ?? [],
    )
    sectionKeywords.set(`${page}#${/<h\d id="([^"]+)"/.exec(section)?.[1]}`, words.join(', '))
  }
  return html
}

/** Adds the keywords to a section. Only the build calls this function. */
function extractField(section, field) {
  if (field !== 'keywords') return section[field]
  return sectionKeywords.get(section.id.slice(section.id.lastIndexOf('/docs/') + 1)) ?? ''
}

/** Splits a page into words. An error code stays whole, and "PermanentError" also yields its two parts. */
function tokenize(text) {
  return text.split(/[^\p{L}\p{N}_]+/u).flatMap((word) => {
    const parts = word.split(/(?<=[a-z])(?=[A-Z][a-z])/)
    return parts.length > 1 ? [word, ...parts] : word
  })
}

/** Splits a question into words, after translating the terms that apply to many sections into the manual's. */
function tokenizeQuery(query) {
  const glossary = [
    [/\b(repeatable|repeating|recurring|periodic(ally)?)\b/g, 'schedule'],
    [/\bactive\b/g, 'running'],
    [/\b(add(ing)?|creat(e|ing)|push(ing)?|submit(ting)?|queue?ing)(?= (\w+ )?(job|task)s?\b)/g, 'enqueue'],
    [/\bfor (each|every)\b/g, 'per'],
    [/\b(later|in the future|defer(red)?|postponed?)\b/g, 'delay'],
    [/\bchild(?= (job|workflow))/g, 'sub'],
    [/\bsingleton\b/g, 'unique'],
    [/\bprocessors?\b/g, 'handler'],
    [/\bactivit(y|ies)\b/g, 'step'],
  ]
  const words = glossary
    .reduce((text, [phrase, term]) => text.replace(phrase, term), query.toLowerCase())
    .split(/[^\p{L}\p{N}_]+/u)
  // Each matched word multiplies a section's score, so vague words would decide the ranking of a long question.
  const vague = /^(get|getting|inside|own|different|specific|certain|some|any|need|best|just)$/
  return words.length > 2 ? words.filter((word) => !vague.test(word)) : words
}

/** Drops filler words, and gives the forms of a word one stem: "retry", "retries" and "retried" all match. */
function processTerm(term) {
  const filler =
    /^(a|an|the|i|me|my|we|our|you|your|it|its|this|that|there|how|what|why|which|where|when|do|does|did|is|are|was|be|been|can|could|should|would|will|have|has|to|of|in|on|at|for|from|with|by|as|and|or|if|so|but|way|want|possible|use|using|make|without|prevent|avoid|automatically|s|t|quot|lt|gt|amp)$/
  const word = term.toLowerCase()
  if (word === '' || filler.test(word)) return null
  const stem = word
    .replace(/(?<=..)ie[sd]$/, 'y')
    .replace(/(?<=..[^su])s$/, '')
    .replace(/(?<=...)(ing|ed)$|(?<=.{5})(ation|ion|ment|ly)$/, '')
    .replace(/(?<=.{5})ate?$|(?<=...)e$/, '')
    .replace(/(?<=..)([bgmnpt])\1$|(?<=...e)(l)l$/, '$1$2')
  const synonyms = { remov: 'delet', failur: 'fail', children: 'child', postgresql: 'postgr', task: 'job' }
  return Object.hasOwn(synonyms, stem) ? synonyms[stem] : stem
}

/** Ranks a feature's page above the pages that mention every feature. A code finds its own entry first. */
function boostDocument(id, term) {
  if (term.includes('_') && /\/reference\/(errors|warnings|metrics)\./.test(id)) return 2
  if (/\/(CHANGELOG|earlier-releases)\./.test(id)) return 0.15
  if (/\/reference\/api[/.]|\/#/.test(id)) return 0.3
  if (/\/reference\//.test(id)) return 0.5
  if (/\/(migrating|tutorial|performance)\./.test(id)) return 0.6
  // Add-ons repeat the topics of the core, and a search for an add-on usually names it.
  if (/\/(entities|machines|agents|streams|nestjs|nextjs)\./.test(id)) return 0.7
  return 1
}

export const search = {
  provider: 'local',
  options: {
    _render: renderPage,
    miniSearch: {
      options: { fields: ['title', 'titles', 'text', 'keywords'], extractField, tokenize, processTerm },
      searchOptions: {
        tokenize: tokenizeQuery,
        boost: { title: 3, titles: 1.5, text: 2, keywords: 4 },
        // Nearly every section is about jobs.
        boostTerm: (term) => (term === 'job' ? 0.3 : 1),
        boostDocument,
        prefix: (term, index, terms) => term.length > 4 || index === terms.length - 1,
        fuzzy: (term) => (term.length > 5 ? 0.2 : false),
        weights: { prefix: 0.3, fuzzy: 0.15 },
      },
    },
  },
}
