const movedInto = (folder, names, from = '') => Object.fromEntries(names.map((name) => [from + name, [folder + name]]))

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
export const MOVED_MODULES = {
  ...movedInto('cli/', ['importer/', 'move/']),
  ...movedInto('integrations/', ['adapters/', 'ai/', 'blobs/', 'callbacks/', 'encryption/', 'testing/', 'xstate/']),
  ...movedInto('observe/', ['explain/', 'findings/']),
  ...movedInto('rules/', ['entities/', 'schedules/', 'steps/']),
  ...movedInto('actors/attempt/', ['live-output/', 'steps/'], 'actors/'),
  'actors/': ['actors/features/'],
  'actors/kernel/': ['actors/attempt/limits/'],
  'observe/': ['observe/metrics/'],
}
