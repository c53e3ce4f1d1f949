/**
 * The modules that the previous release's tests load by their path, and that have since moved. Each key is the old path
 * below `src/`, and its value lists the modules that now have its exports. A path that ends in a slash is a folder:
 *
 *   'core/clock': ['core/time/clock', 'core/time/timers'],
 *   'http/': ['core/http/'],
 *
 * Empty this table after each release.
 *
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const MOVED_MODULES = {}
