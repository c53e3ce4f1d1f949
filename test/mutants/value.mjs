/** Bugs planted in how values are stored: what may come out of damaged bytes, and what old workers and the application's msgpackr see. */

const PACK = 'src/backends/value/pack.js'
const READER = 'src/backends/value/reader.js'

const ENQUEUE = 'src/client/jobs/enqueue.js'
const JSON_READ = 'src/cli/input/json.js'

const FORM = ['test/model/value-form.test.ts']
const MEMORY = ['test/conformance/memory.test.ts']

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const VALUE_MUTANTS = [
  {
    name: 'value-nests-without-end',
    file: READER,
    find: 'if (depth >= this.depthMax)',
    replace: 'if (depth >= 10_000)',
    suites: FORM,
  },
  {
    name: 'value-later-kind-without-mark',
    file: READER,
    find: 'if (!this.isMarked)',
    replace: 'if (false)',
    suites: FORM,
  },
  {
    name: 'value-reads-prototype',
    file: READER,
    find: " || key === '__proto__'",
    replace: '',
    suites: FORM,
  },
  {
    name: 'value-shown-to-extensions-of-the-application',
    file: PACK,
    find: "Object.hasOwn(copy, 'constructor') ? new Map(Object.entries(copy)) : copy",
    replace: 'copy',
    suites: FORM,
  },
  {
    name: 'value-later-kind-written-as-old',
    file: PACK,
    find: 'if (!isMarked)',
    replace: 'if (true)',
    suites: FORM,
  },
  {
    name: 'value-encoded-before-its-size-is-known',
    file: 'src/backends/value/inspection.js',
    find: 'this.textLeft -= characters;',
    replace: '',
    suites: ['test/model/codec.test.ts'],
    only: 'far too large',
  },
  {
    name: 'value-changed-on-its-way-to-a-thread',
    file: 'src/core/values/structured-clone.js',
    find: 'exchange.count === 0',
    replace: 'true',
    suites: MEMORY,
    only: 'every kind of value',
  },
  {
    name: 'value-checked-as-the-caller-has-it-now',
    edits: [
      {
        file: ENQUEUE,
        find: 'return toDefinition(target, input, options, context);',
        replace: 'return Object.assign(toDefinition(target, input, options, context), { input });',
      },
      { file: ENQUEUE, find: 'checkTaken(target, { payload })', replace: 'checkTaken(target, { input })' },
      { file: ENQUEUE, find: 'decodeValue(payload)', replace: 'input' },
    ],
    suites: MEMORY,
    only: 'the moment at which a value counts',
  },
  {
    name: 'memory-gives-out-what-it-keeps',
    file: 'src/backends/memory/jobs/view.js',
    find: 'value === null ? value : structuredClone(value)',
    replace: 'value',
    suites: MEMORY,
    only: 'the moment at which a value counts',
  },
  {
    name: 'output-fails-what-is-done',
    file: 'src/actors/attempt/job-actor.js',
    find: 'if (leftOut !== null && isPromised)',
    replace: 'if (leftOut !== null)',
    suites: MEMORY,
    only: 'never fail a handler',
  },
  {
    name: 'output-promised-and-not-there',
    file: 'src/actors/attempt/job-actor.js',
    find: 'if (leftOut !== null && isPromised)',
    replace: 'if (false)',
    suites: MEMORY,
    only: 'that were promised',
  },
  {
    name: 'output-of-a-circle',
    file: 'src/core/values/serializable-output.js',
    find: 'if (known === OPEN)',
    replace: 'if (false)',
    suites: MEMORY,
    only: 'never fail a handler',
  },
  {
    name: 'value-typed-number-rounded',
    file: JSON_READ,
    find: ' || String(value) === token',
    replace: ' || true',
    suites: ['test/cli/json.test.ts'],
  },
  {
    name: 'value-shown-mask-stored',
    file: JSON_READ,
    find: 'if (isMasked(text))',
    replace: 'if (false)',
    suites: ['test/cli/json.test.ts'],
  },
]
