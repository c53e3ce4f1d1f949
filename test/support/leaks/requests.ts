/** How to request each route of the data API. A route that is missing here fails the test of leaks. */
import type { JobRecord } from 'holdfast'
import { HIDDEN_MARK, HIDDEN_QUEUE, INPUT_MARK, REDACTED_MARK, VISIBLE_QUEUES } from './scene.ts'

export interface ApiCall {
  readonly path: string
  readonly body?: object
}

export interface Targets {
  /** The visible jobs, and one hidden job. */
  readonly jobs: readonly JobRecord[]
  readonly operations: readonly string[]
  readonly nowMs: number
}

const H = HIDDEN_MARK
const QUEUES = [...VISIBLE_QUEUES, HIDDEN_QUEUE]
const KINDS = ['orders/wallet', 'orders/payment', `${HIDDEN_QUEUE}/${H}-entity`]
const KEYS = ['first', REDACTED_MARK]
const MARKS = [H, REDACTED_MARK, INPUT_MARK]

const get = (...paths: string[]): ApiCall[] => paths.map((path) => ({ path }))
const post = (paths: readonly string[], ...bodies: object[]): ApiCall[] =>
  paths.flatMap((path) => bodies.map((body) => ({ path, body })))
const ofJobs = ({ jobs }: Targets, ...tails: string[]): string[] =>
  jobs.flatMap(({ id }) => tails.map((tail) => `jobs/${id}${tail}`))
const ofKinds = (...tails: string[]): string[] => KINDS.flatMap((kind) => tails.map((it) => `entities/${kind}${it}`))
const ofSchedules = (action: string): ApiCall[] =>
  post([`schedules/nightly/${action}`, `schedules/${H}-schedule/${action}`], {})
const ofOperations = ({ operations }: Targets): string[] =>
  operations.map((id) => `operations/${encodeURIComponent(id)}`)
const operations = ({ nowMs: asOf }: Targets): object[] =>
  ['redrive', 'replay', 'remove'].map((action) => ({ action, filter: { states: ['dlq'] }, asOf }))
const GROUPS = ['parents', 'children', 'hook']

/** The writes run in this order, so those that destroy links come last. */
export const REQUESTS: Readonly<Record<string, (targets: Targets) => readonly ApiCall[]>> = {
  'GET session': () => get('session'),
  'GET overview': () => get('overview'),
  'GET queues': () => get('queues'),
  'GET queues/:queue': () => get(...QUEUES.map((queue) => `queues/${queue}`)),
  'GET queues/:queue/keys': () => get(...QUEUES.map((queue) => `queues/${queue}/keys`)),
  'GET workers': () => get('workers'),
  'GET types': () => get('types'),
  'GET types/:type': ({ jobs }) => get(...new Set(jobs.map(({ type }) => `types/${type}`))),
  'GET schedules': () => get('schedules'),
  'GET topics': () => get('topics'),
  'GET streams': () => get('streams'),
  'GET causes': () => get('causes', `causes?queue=${HIDDEN_QUEUE}`),
  'GET entities': () => get('entities'),
  'GET entities/:queue/:name': () => get(...ofKinds('')),
  'GET entities/:queue/:name/machine': () => get(...ofKinds('/machine')),
  'GET entities/:queue/:name/entity': () => get(...ofKinds(...KEYS.map((key) => `/entity?key=${key}`))),
  'GET entities/:queue/:name/state': () => get(...ofKinds(...KEYS.map((key) => `/state?key=${key}`))),
  'GET jobs': () => get('jobs?limit=200', 'jobs?limit=1', 'jobs?watched', ...MARKS.map((mark) => `jobs?input=${mark}`)),
  'GET jobs/:queue/:id': (targets) => get(...ofJobs(targets, '')),
  'GET jobs/:queue/:id/values': (targets) =>
    get(...ofJobs(targets, '/values', '/values?part=input&as=file', '/values?part=input&as=preview')),
  'GET jobs/:queue/:id/logs': (targets) => get(...ofJobs(targets, '/logs')),
  'GET jobs/:queue/:id/output': (targets) => get(...ofJobs(targets, '/output')),
  'GET jobs/:queue/:id/steps': (targets) => get(...ofJobs(targets, '/steps')),
  'GET jobs/:queue/:id/steps/:number': (targets) => get(...ofJobs(targets, '/steps/1', '/steps/3')),
  'GET jobs/:queue/:id/graph': (targets) => get(...ofJobs(targets, '/graph')),
  'GET jobs/:queue/:id/graph/members': ({ jobs }) =>
    get(...jobs.flatMap((job) => groupsOf(job).map((group) => `jobs/${job.id}/graph/members?group=${group}`))),
  'GET operations/:id': (targets) => get(...ofOperations(targets)),
  'POST jobs': ({ jobs }) =>
    post(['jobs'], { type: 'extra', options: { queue: 'orders' } }, { type: 'extra', options: { after: jobs[0]?.id } }),
  'POST queues/:queue': () => post(['queues/orders', `queues/${HIDDEN_QUEUE}`], { paused: false }),
  'POST queues/:queue/keys': () =>
    post(['queues/orders/keys', `queues/${HIDDEN_QUEUE}/keys`], { key: 'a', paused: true }),
  'POST limits/:name': () => post(['limits/api'], { paused: false }),
  'POST schedules/:id/run': () => ofSchedules('run'),
  'POST schedules/:id/pause': () => ofSchedules('pause'),
  'POST schedules/:id/resume': () => ofSchedules('resume'),
  'POST topics/:topic/fail-head': ({ jobs }) =>
    jobs.flatMap(({ id, queue, partition }) =>
      partition === null ? [] : post([`topics/${queue}/fail-head`], { id, partition }),
    ),
  'POST entities/:queue/:name/send': () => post(ofKinds('/send'), { key: 'first', type: 'add', force: true }),
  'POST entities/:queue/:name/send-all': () =>
    post(ofKinds('/send-all?state=payment.paying'), { type: 'GO', force: true }),
  'POST entities/:queue/:name/resume': () => post(ofKinds('/resume'), { key: 'first' }),
  'POST entities/:queue/:name/resume-all': () => post(ofKinds('/resume-all'), {}),
  'POST entities/:queue/:name/delete': () => post(ofKinds('/delete'), { key: 'first' }),
  'POST jobs/:queue/:id/signal': (targets) => post(ofJobs(targets, '/signal'), { name: 'go' }),
  'POST jobs/:queue/:id/retry': (targets) => post(ofJobs(targets, '/retry'), {}),
  'POST operations/count': (targets) => post(['operations/count'], ...operations(targets)),
  'POST jobs/:queue/:id/replay': (targets) =>
    post(ofJobs(targets, '/replay'), { resume: true }, { resume: true, afterHook: 'restart' }),
  'POST operations': (targets) => post(['operations'], ...operations(targets)),
  'DELETE operations/:id': (targets) => post(ofOperations(targets), {}),
  'POST jobs/:queue/:id/remove': (targets) => post(ofJobs(targets, '/remove'), {}),
  'POST jobs/:queue/:id/cancel': (targets) => post(ofJobs(targets, '/cancel'), {}),
}

function groupsOf({ invokedBy, hookOf, type }: JobRecord): readonly string[] {
  if (type === 'checkout') return ['call:call']
  if (invokedBy !== undefined || hookOf !== undefined) return [hookOf ? 'hook-of' : 'caller']
  return GROUPS
}
