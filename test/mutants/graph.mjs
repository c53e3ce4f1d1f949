/** Bugs planted in jobs that wait for others: each loses a child, or starts it when it should not. */
const MEMORY = 'test/conformance/memory.test.ts'
const SIMULATION = 'test/simulation/graph.test.ts'
const HELD = 'src/backends/memory/dependencies/blocked-jobs.js'
const NOTES = 'src/backends/memory/dependencies/parent-index.js'
const NEWS = 'src/actors/dependencies/dependency-resolver.js'
/** A few of its seeds. */
const SEEDS = 'seed [1-6]$'

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const GRAPH_MUTANTS = [
  {
    name: 'link-after-the-look',
    file: 'src/client/jobs/job-operations.js',
    find: 'linkNews.ask(linksOf(jobs))',
    replace: 'linkNews.ask([])',
    suites: [MEMORY],
    only: 'while its child is on its way',
  },
  {
    name: 'child-released-twice',
    edits: [
      { file: HELD, find: 'if (!open.has(news.parent))', replace: 'if (false)' },
      { file: HELD, find: 'this.delete(news.child);', replace: '' },
    ],
    suites: [MEMORY],
    only: 'link 92 every message may come twice',
  },
  {
    name: 'ended-parent-forgotten-once-it-was-named',
    file: NOTES,
    find: 'this.unheard.add(id);',
    replace: '',
    suites: [MEMORY],
    only: '92 the reply that ends a parent',
  },
  {
    name: 'children-confirmed-before-they-are-told',
    file: NEWS,
    find: 'await this.#send(ended.flatMap(',
    replace: 'void this.#send(ended.slice(1).flatMap(',
    suites: [MEMORY],
    only: 'graph 91 a job starts when',
  },
  {
    name: 'child-asks-nobody',
    edits: [
      { file: HELD, find: 'this.questions.addLater(id, now);', replace: '' },
      { file: NOTES, find: 'this.unheard.add(id);', replace: '' },
    ],
    suites: [SIMULATION],
    only: SEEDS,
  },
  {
    name: 'child-starts-after-its-first-parent',
    file: HELD,
    find: 'if (open.size > 0)',
    replace: 'if (false)',
    suites: [MEMORY],
    only: 'link 92 a child starts when its last parent',
    second: [SIMULATION],
    secondOnly: SEEDS,
  },
]
