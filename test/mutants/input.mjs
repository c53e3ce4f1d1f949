/** Bugs planted in how what callers write is read. */

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const INPUT_MUTANTS = [
  {
    name: 'entry-with-unknown-keys-is-taken',
    file: 'src/client/jobs/enqueue-many.js',
    find: "refuseUnknown(request, REQUEST_KEYS, 'request');",
    replace: '',
    suites: ['test/conformance/memory.test.ts'],
    only: '14 what is wrong',
  },
  {
    name: 'epoch-seconds-are-milliseconds',
    file: 'src/core/time/instant.js',
    find: 'epoch >= 1e9 && epoch < 1e10',
    replace: 'false',
    suites: ['test/model/config.test.ts'],
    only: 'epoch seconds',
  },
  {
    name: 'a-relative-path-of-a-handler-module-is-taken',
    file: 'src/definitions/isolation.js',
    find: "typeof module === 'string' && isAbsolute(module)",
    replace: "typeof module === 'string'",
    suites: ['test/pool/modules.test.ts'],
    only: 'not by a relative path',
  },
]
