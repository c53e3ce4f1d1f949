/**
 * The internal modules that the previous release's tests import and that have since moved. Each key is the old path
 * below `src/`, and its value lists the modules that now have its exports. For example:
 *
 *   'core/clock': ['core/time/clock', 'core/time/timers'],
 *
 * Empty this table after each release.
 *
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const MOVED_MODULES = {}
