// What the dashboard must not do: act on jobs that nobody saw so, act twice, or show what may not be seen.

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const DASHBOARD_MUTANTS = [
  {
    name: 'dashboard-shows-values-of-steps-to-all',
    file: 'src/dashboard/server/jobs/job-steps.js',
    find: 'requireInputs(asked);',
    replace: '',
    suites: ['test/dashboard/job-steps.test.ts'],
    only: 'are hidden',
  },
  {
    name: 'dashboard-operation-takes-late-jobs',
    file: 'src/dashboard/server/operations/operation-request.js',
    find: 'sinceOf(job) <= asOf',
    replace: 'true',
    suites: ['test/dashboard/operation.test.ts'],
    only: 'replays what was seen',
  },
  {
    name: 'dashboard-replays-again',
    file: 'src/client/jobs/replay-once.js',
    find: 'isForAll ? FOR_ALL : mark',
    replace: '(isForAll ? FOR_ALL : mark) + clock.monotonic()',
    suites: ['test/dashboard/job-acts.test.ts'],
    only: 'asked for twice',
  },
  {
    name: 'dashboard-replays-dead-letters-for-each-who-asks',
    file: 'src/client/jobs/replay-once.js',
    find: 'isForAll ? FOR_ALL : mark',
    replace: 'mark',
    suites: ['test/dashboard/operation.test.ts'],
    only: 'replays no dead letter again',
  },
  {
    name: 'dashboard-lists-hidden-lanes',
    file: 'src/dashboard/server/jobs/job-list.js',
    find: 'const isVisible = ({ lane }) => maySee(access, lane) &&',
    replace: 'const isVisible = ({ lane }) =>',
    suites: ['test/dashboard/job-list.test.ts'],
    only: 'only lanes that may be seen',
  },
  {
    name: 'dashboard-finds-by-hidden-text',
    file: 'src/dashboard/server/jobs/job-filter.js',
    find: 'hasText(text)(shown(job))',
    replace: 'hasText(text)(job)',
    suites: ['test/dashboard/job-list.test.ts'],
    only: 'finds nothing by it',
  },
]
