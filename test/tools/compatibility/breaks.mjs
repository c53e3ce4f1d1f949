/**
 * The intended breaks since the previous release, one on each line. The key is the difference, exactly as
 * `npm run test:compatibility` prints it. The value is the anchor of its upgrade step in docs/reference/upgrading.md.
 * Empty this list after each release.
 *
 * @type {Readonly<Record<string, string>>}
 */
export const BREAKS = {
  'vanished: command enqueue --lane': 'rename-lane-to-queue',
  'vanished: command work --lanes': 'rename-lane-to-queue',
  'vanished: command jobs --lane': 'rename-lane-to-queue',
  'vanished: command inspect --lane': 'rename-lane-to-queue',
  'vanished: command cancel --lane': 'rename-lane-to-queue',
  'vanished: command redrive --lane': 'rename-lane-to-queue',
  'vanished: command replay --lane': 'rename-lane-to-queue',
  'vanished: command retry --lane': 'rename-lane-to-queue',
  'vanished: command dlq --lane': 'rename-lane-to-queue',
  'vanished: command lanes': 'rename-lane-to-queue',
  'vanished: command entities --lane': 'rename-lane-to-queue',
  'vanished: command entity --lane': 'rename-lane-to-queue',
  'vanished: command maintain --lane': 'rename-lane-to-queue',
  'vanished: command import --lane': 'rename-lane-to-queue',
  'vanished: declaration of holdfast: ScheduleOptions.idempotencyKey': 'check-schedules-and-updates',
  'vanished: warning code CONSUMER_MISSED_EVENTS': 'search-the-logs-of-120',
  'vanished: warning code DASHBOARD_WITHOUT_AUTHORIZE': 'search-the-logs-of-120',
  'vanished: warning code ENQUEUE_OUTSIDE_TRANSACTION': 'search-the-logs-of-120',
  'vanished: warning code HANDLER_OPTION_IGNORED': 'search-the-logs-of-120',
  'vanished: warning code HOOK_JOBS_KEPT': 'search-the-logs-of-120',
  'vanished: warning code MACHINE_CHANGED': 'search-the-logs-of-120',
  'vanished: warning code MACHINE_EVENT_UNKNOWN': 'search-the-logs-of-120',
  'vanished: warning code MESSAGE_KEY_REUSED': 'search-the-logs-of-120',
  'vanished: warning code PUBLISH_OUTSIDE_TRANSACTION': 'search-the-logs-of-120',
  'vanished: warning code REPLAY_REPEATS_STEPS': 'search-the-logs-of-120',
  'vanished: warning code RESUMED_AFTER_HOOK': 'search-the-logs-of-120',
  'vanished: warning code STATE_CHANGED_IN_STEP': 'search-the-logs-of-120',
  'vanished: warning code TIMER_JOBS_KEPT': 'search-the-logs-of-120',
  'vanished: warning code TLS_NOT_USED': 'search-the-logs-of-120',
  'vanished: warning code TOPIC_DROPS_KEY_SETTINGS': 'search-the-logs-of-120',
  'vanished: warning code UNFINISHED_JOB_DELETED': 'search-the-logs-of-120',
  'does not compile: test/api/types/option-variables.ts(81,22)': 'rename-lane-to-queue',
  'does not compile: test/api/types/option-variables.ts(82,22)': 'rename-lane-to-queue',
  'does not compile: test/api/types/option-variables.ts(82,75)': 'rename-lane-to-queue',
  'test/system/docs/adapter-examples.test.ts [general]: the node:http example serves the dashboard': 'set-authorize',
}

/**
 * The upgrade steps that the gate applies to the previous release's programs before it runs them. Prefer such an edit to
 * a line above if a break would hide the rest of a long test. Empty this list after each release.
 *
 * @type {readonly { step: string, files: readonly string[], from: string, to: string }[]}
 */
export const UPGRADES = [
  {
    step: 'set-authorize',
    files: ['ai-pipeline', 'media-library', 'order-machine'].map((name) => `examples/${name}/server.mjs`),
    from: "{ basePath: '/dashboard' }",
    to: "{ basePath: '/dashboard', authorize: () => 'act' }",
  },
]
