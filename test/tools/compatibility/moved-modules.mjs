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
  'dashboard/api': ['admin/api'],
  'dashboard/causes': ['admin/causes'],
  'dashboard/server/cache': ['admin/cache'],
  'dashboard/server/dead-letters/': ['admin/dead-letters/'],
  'dashboard/server/entities/': ['admin/entities/'],
  'dashboard/server/jobs/': ['admin/jobs/'],
  'dashboard/server/overview/': ['admin/findings/'],
  'dashboard/server/queues/': ['admin/queues/'],
  'dashboard/server/shared-pages': ['admin/shared-pages'],
  'dashboard/server/shared-query': ['admin/shared-query'],
  'dashboard/statechart/': ['admin/statechart/'],
}
