/**
 * The entry point of every thread and process that Holdfast starts. The first argument selects its role (see
 * `worker-file.ts`). No module imports this file, so a bundled application must add `holdfast/worker` as an entry
 * point.
 */
import { workerData } from 'node:worker_threads'
import { releaseLoadLock } from './core/load-lock.ts'
import { importWithoutPool, type WorkerRole } from './worker-file.ts'

const ENTRY_POINTS: Readonly<Record<WorkerRole, () => Promise<object>>> = {
  'handler-worker': () => import('../workers/handler-worker.ts'),
  'handler-process': () => import('../workers/handler-process.ts'),
  'lease-keeper': () => importWithoutPool(() => import('../workers/lease-keeper.ts')),
  'parent-watch': () => import('../workers/parent-watch.ts'),
  'program-watch': () => import('../workers/program-watch.ts'),
  'sqlite-process': () => importWithoutPool(() => import('../workers/sqlite-process.ts')),
  'sqlite-store': () => importWithoutPool(() => import('../workers/sqlite-store.ts')),
}

// Remove the role from `argv`, so that handler code does not see an extra argument.
const [role = ''] = process.argv.splice(2, 1)
const start = new Map<string, () => Promise<object>>(Object.entries(ENTRY_POINTS)).get(role)
if (start === undefined) throw new Error('do not run this file directly: Holdfast starts it as a thread or process')

// piscina loads this file with `require`, which has returned when the microtask runs.
if (role === 'handler-worker' && workerData.holdfastLoadLock !== undefined)
  queueMicrotask(() => releaseLoadLock(workerData.holdfastLoadLock))

/** The task function of a handler thread. piscina awaits this promise. It resolves to undefined for the other roles. */
export const onTask: Promise<unknown> = start().then((module) => Reflect.get(module, 'onTask'))
