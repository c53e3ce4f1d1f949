/** Bugs planted in steps: what is stored of them, when a job is put away, and what wakes it. */

const MEMORY = 'test/conformance/memory.test.ts'

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const STEP_MUTANTS = [
  {
    name: 'step-resolves-before-the-write',
    file: 'src/actors/attempt/step-memory.js',
    find: 'await this.#inLine(notes.record(entry, true));',
    replace: 'notes.record(entry, true).catch(() => undefined);',
    suites: [MEMORY],
    only: 'steps of a handler',
  },
  {
    name: 'step-name-taken-twice-gets-the-first-result',
    file: 'src/steps/book.js',
    find: 'if (this.#used.has(name))',
    replace: 'if (false)',
    suites: [MEMORY],
    only: 'steps of a handler',
  },
  {
    name: 'step-failure-without-retry-is-stored',
    file: 'src/actors/attempt/step-call.js',
    find: "if (terms.retry === null || this.#stopped !== null || failure.code === 'BAD_STEP')\n            return null;",
    replace: "if (terms.retry === null)\n            return 'never';",
    suites: [MEMORY],
    only: 'steps of a handler',
  },
  {
    name: 'step-numbers-begin-anew-in-each-run',
    file: 'src/steps/book.js',
    find: 'this.#last = step.number;',
    replace: '',
    suites: [MEMORY],
    only: 'steps of a handler',
  },
  {
    name: 'wait-begins-anew-in-each-run',
    file: 'src/actors/attempt/step-run.js',
    find: 'if (known !== null && known.begin !== null)',
    replace: 'if (false)',
    suites: [MEMORY],
    only: 'sleeps of a handler',
  },
  {
    name: 'signal-slept-through',
    file: 'src/backends/memory/settle.js',
    find: 'run.steps.signalled <= seen',
    replace: 'true',
    suites: [MEMORY],
    only: 'memory step',
  },
  {
    name: 'signal-is-never-taken',
    file: 'src/backends/memory/step-shelf.js',
    find: 'if (takes !== undefined)',
    replace: 'if (false)',
    suites: [MEMORY],
    only: 'memory step',
  },
  {
    name: 'sleep-is-charged',
    file: 'src/backends/memory/settle.js',
    find: 'run.attempts = 0;',
    replace: '',
    suites: [MEMORY],
    only: 'memory step',
  },
]
