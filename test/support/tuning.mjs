/**
 * Settings for the thousands of short-lived processes and threads that the tests start. Together they save about an
 * eighth of the CPU time of a conformance suite.
 */

/** Makes V8 optimise only the hottest functions. Later versions of Node reject this flag. */
export const OPTIMISE_LESS = process.versions.node.startsWith('20.') ? ['--interrupt-budget=1000000'] : []

/** Lets a process or thread load its modules with few garbage collections. */
export const COLLECT_LESS = ['--min-semi-space-size=16']

/** Makes glibc keep freed memory, because page faults are expensive in a virtual machine. Servers inherit this too. */
export const KEEP_MEMORY = {
  GLIBC_TUNABLES: [
    `glibc.malloc.top_pad=${16 * 2 ** 20}`,
    `glibc.malloc.trim_threshold=${256 * 2 ** 20}`,
    `glibc.malloc.mmap_threshold=${32 * 2 ** 20}`,
  ].join(':'),
}
