/** The releases whose stored data the tests open, oldest first. Each has a folder here that is named after `version`. */
export const RELEASES = [
  { version: '0.1.0', commit: 'c943da8' },
  { version: '0.2.0', commit: 'a62bca5' },
  { version: '0.6.1', commit: '81c5d734' },
  { version: '0.7.0', commit: '20ce977d' },
  { version: '0.8.0', commit: 'ebc863e0' },
  { version: '0.9.0', commit: '9446bc59' },
  { version: '1.0.0', commit: 'ca1e6fcf' },
  { version: '1.1.0', commit: 'b306ea8b' },
  { version: '1.2.0', commit: '1e61b750' },
  { version: '2.0.0', commit: 'a8da08e11' },
]

/** The release that must run side by side with the current build. */
export const PREVIOUS = RELEASES[RELEASES.length - 1]

/** @param {string} version */
export function commitOf(version) {
  const release = RELEASES.find((each) => each.version === version)
  if (release === undefined) throw new Error(`Release ${version} is not listed in test/released/releases.mjs.`)
  return release.commit
}
