/**
 * The tests of the previous release that must fail on the current build. Such a test asserts a wrong result that has
 * since been corrected, or uses an internal that has changed. Any other failure is a break: fix the product instead of
 * listing the test here. Empty this list after each release.
 *
 * @typedef {object} Exception
 * @property {string} file The test file or the suite, by its path in the release.
 * @property {string} title The full title, as the run prints it, such as `step.suite > steps > runs a step once`.
 * @property {string} [corrects] The wrong result that the test asserts.
 * @property {string} [internal] Instead of `corrects`: a changed internal that the file or its helpers import.
 * @property {readonly string[]} [stores] For a test of a suite that fails or exists only on some stores.
 *
 * @type {readonly Exception[]}
 */
export const EXCEPTIONS = [
  {
    file: 'test/api/monitoring/stuck-jobs.test.ts',
    title: 'finds nothing if a prompt type waits behind a backlog that drains',
    corrects: 'A backlog that delays a prompt job type by 48 minutes is not reported.',
  },
  {
    file: 'test/api/types/option-variables.test.ts',
    title: 'every exported options type has a case in option-variables.ts',
    corrects: 'The list of exported option types lacks RedriveOptions and WorkflowOptions.',
  },
  {
    file: 'test/api/worker/ignored-options.test.ts',
    title: 'warns once for each ignored option (job, {"priority":1,"middleware":[]})',
    corrects: "The advice for a handler's `priority` does not name defineJob().",
  },
  ...['silent', 'refusing'].map((outage) => ({
    file: 'test/api/worker/outage.test.ts',
    title: `the log > has at most one warning per second while the store is ${outage}`,
    corrects: 'The warnings for a lost lease and a lost slot have no code.',
  })),
  ...Object.entries({
    'test/api/cli/bulk-notice.test.ts': ['prints the counts without a wait in all other cases'],
    'test/api/cli/commands.test.ts': ['commands > explain prints the summary, the timeline and the next action'],
    'test/api/cli/steps.test.ts': ['warns when a replay skips steps after a failure hook, and advises against it'],
    'test/api/observe/steps.test.ts': ['explain names the step whose failure was not stored'],
    'test/api/subjobs/explain.suite.ts': [
      'explain.suite > explanations of sub-jobs > names the sub-job that dead-lettered its caller, and a replay that works',
    ],
    'test/contract/jobs/explain.suite.ts': [
      'explain.suite > explain > explains crashes, retries and replays from the attempt history',
    ],
    'test/system/browser/incident-page.test.ts': [
      'on a phone, a double tap replays a dead letter once, and its 1 MiB input is not loaded',
    ],
    'test/system/browser/job-page.test.ts': [
      'a bulk action uses the whole filter of its list',
      'states each blocker once, and gives a next step for a job whose parent is dead-lettered',
    ],
    'test/system/browser/operation.test.ts': [
      'another process finishes a bulk replay after a crash, and each job is replayed exactly once',
    ],
    'test/system/browser/workflow-page.test.ts': [
      'offers a full replay after a failure hook, and warns before it skips steps',
      'offers to resume a dead letter without a hook, even if only some sub-jobs of its first call completed',
      "'Replay remaining steps' keeps the key of the step that failed, and the menu offers a new one",
      "'Replay' keeps the key of the step that failed, and the menu offers a new one",
    ],
  }).flatMap(([file, titles]) =>
    titles.map((title) => ({
      file,
      title,
      corrects: 'The advice or the main button for a dead letter is a replay, not a redrive.',
    })),
  ),
  {
    file: 'test/system/pool/uncaught-errors.test.ts',
    title:
      'fails the attempt, and lets the preload report once, after a rejection in a handler that still returns, with --require',
    corrects: 'The result of a handler that returns after an unhandled rejection is discarded.',
  },
  {
    file: 'test/system/faults/postgres/lease-keeper.isolated.test.ts',
    title: 'uses the thread for a pool with plain options, and warns and uses the main loop if they contain a function',
    corrects: 'A TCP pool without keep-alive or a connect timeout gets no warning.',
  },
]
