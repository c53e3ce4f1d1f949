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
  'does not compile: test/api/types/option-variables.ts(81,22)': 'rename-lane-to-queue',
  'does not compile: test/api/types/option-variables.ts(82,22)': 'rename-lane-to-queue',
  'does not compile: test/api/types/option-variables.ts(82,75)': 'rename-lane-to-queue',
}
