/**
 * The tests of each release that must fail on the current build, because they assert a wrong result that has since
 * been corrected, or depend on the exact SQL schema. Any other failure is a break: fix the product instead of listing
 * the test here.
 *
 * @typedef {object} Exception
 * @property {string} file The test file, such as `test/conformance/steps/steps.test.ts`.
 * @property {string} title The full title, as the run prints it, such as `step.suite > steps > runs a step once`.
 * @property {string} corrects The wrong result that the test asserts.
 * @property {readonly string[]} [stores] For a conformance test that fails or exists only on some stores.
 *
 * @type {Readonly<Record<string, readonly Exception[]>>}
 */
export const EXCEPTIONS = {
  '0.9.0': [
    ...['PostgreSQL', 'SQLite'].map((store) => ({
      file: 'test/released/schema.test.ts',
      title: `the routines of '${store}' change only together with a migration`,
      corrects: 'No result. The test records the number of the last migration, which every new migration changes.',
    })),
    {
      file: 'test/chaos/row-locks.test.ts',
      title: 'continues the work that needs no locked row (seed 1)',
      corrects: 'No result. The test waits for a row in every table, and nothing in it fills the new `limit_waiter`.',
    },
    {
      file: 'test/redis/archive/archive-faults.test.ts',
      title: 'loses no value and leaves no key (seed 1)',
      corrects: 'A replayed dead letter read exactly like an open one, so a repair did not show.',
    },
    ...['killed', 'stopped'].map((fault) => ({
      file: 'test/runtime/periodic-tasks.test.ts',
      title: `an idle fleet > checks the memory once at first, and after a holder is ${fault}`,
      corrects: 'A task holder that started no job stopped checking the memory, while other processes filled Redis.',
    })),
    ...[6, 7].flatMap((version) => [
      {
        file: 'test/ai/server-approval.test.ts',
        title: `AI SDK ${version} > pays once if the provider fails before and after the decision`,
        corrects:
          "The job of a decision asked the model, so a provider's outage withheld the tool's result and ended that job as a dead letter.",
      },
      ...[true, false].map((approved) => ({
        file: 'test/ai/server-approval.test.ts',
        title: `AI SDK ${version} > stores the results of all tools if the answer to a decision fails (approved: ${approved})`,
        corrects:
          'The answer to a decision was no ordinary turn, so the page received neither its stream nor its error.',
      })),
    ]),
  ],
}
