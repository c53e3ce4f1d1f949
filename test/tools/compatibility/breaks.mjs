/**
 * The intended breaks since the previous release, one on each line. The key is the difference, exactly as
 * `npm run test:compatibility` prints it. The value is the anchor of its upgrade step in docs/reference/upgrading.md.
 * Empty this list after each release.
 *
 * @type {Readonly<Record<string, string>>}
 */
export const BREAKS = {}

/**
 * The upgrade steps that the gate applies to the previous release's programs before it runs them. Prefer such an edit to
 * a line above if a break would hide the rest of a long test. Empty this list after each release.
 *
 * @type {readonly { step: string, files: readonly string[], from: string, to: string }[]}
 */
export const UPGRADES = []
