/** Requests every route of the data API as a user who may not see something, and searches the replies for its mark. */
import { randomUUID } from 'node:crypto'
import type { DashboardOptions, Holdfast } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { createRoutes } from '#dist/src/dashboard/server/server.js'
import { eventually } from '../../support/event.ts'
import { type ApiCall, REQUESTS } from '../../support/leaks/requests.ts'
import {
  buildScene,
  HIDDEN_MARK,
  HIDDEN_QUEUE,
  INPUT_MARK,
  REDACTED_MARK,
  REDACTED_TYPES,
  VISIBLE_QUEUES,
} from '../../support/leaks/scene.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const can = [
  'replay',
  'cancel',
  'retry',
  'signal',
  'remove',
  'pause',
  'limit',
  'run',
  'fail-head',
  'send',
  'enqueue',
] as const
const ADMIN: DashboardOptions = { authorize: () => ({ can, inputs: true }) }
const RESTRICTED: DashboardOptions = { authorize: () => ({ can, inputs: true, queues: VISIBLE_QUEUES }) }
const WITHOUT_INPUTS: DashboardOptions = { authorize: () => ({ can }) }
const REDACTING: DashboardOptions = {
  ...ADMIN,
  redact: (value, { type }) => (REDACTED_TYPES.includes(type) ? '(hidden)' : value),
}
const headers = { 'content-type': 'application/json', 'x-holdfast': '1', 'sec-fetch-site': 'same-origin' }

function apiOf(hf: Holdfast, user: DashboardOptions) {
  const dashboard = hf.dashboard(user)
  const send = async (method: string, { path, body }: ApiCall) => {
    const fields = path === 'jobs' ? body : { requestId: randomUUID(), ...body }
    const init = { method, headers, ...(body && { body: JSON.stringify(fields) }) }
    const response = await dashboard(new Request(`http://localhost/api/${path}`, init))
    return { status: response.status, text: await response.text() }
  }
  return { send, get: async (path: string) => JSON.parse((await send('GET', { path })).text) }
}

/** A reply may repeat what its request has named. */
function withoutEcho(text: string, { path, body }: ApiCall, mark: string): string {
  const named = `${path} ${JSON.stringify(body)}`.match(new RegExp(`${mark}[\\w-]*`, 'g')) ?? []
  if (text.startsWith('{"error"')) return named.reduce((rest, name) => rest.replaceAll(name, ''), text)
  // The sequence of an entity ends in its key.
  return named.reduce((rest, name) => rest.replace(`"${name}"`, '').replace(`/${name}"`, ''), text)
}

export function leaksSuite({ harness }: SuiteContext): void {
  describe('the data API', () => {
    it('has no route that this suite does not request', () => {
      const routes = createRoutes({ now: () => 0 } as never)
      expect(Object.keys(REQUESTS).sort()).toEqual(Object.keys(routes).sort())
    })

    it.each([
      ['nothing of a hidden queue', RESTRICTED, HIDDEN_MARK, null],
      ['nothing that redact hides', REDACTING, REDACTED_MARK, [...REDACTED_TYPES, 'refund', 'ship']],
      [
        'no input and no path of a URL to a user without inputs',
        WITHOUT_INPUTS,
        INPUT_MARK,
        ['post', 'pack', 'retried', 'mail', 'wallet', 'ship'],
      ],
    ])('shows %s', { timeout: 120_000 }, async (_name, user, mark, types) => {
      const hf = await buildScene(harness())
      const [admin, api] = [apiOf(hf, ADMIN), apiOf(hf, user)]
      await eventually(async () => (await admin.get('overview')).pendingChecks === undefined, 'all checks')
      expect((await admin.get(`jobs?text=${mark}`)).jobs).not.toEqual([])
      expect.soft((await api.get(`jobs?text=${mark}`)).jobs).toEqual([])
      const all = (await hf.list({ limit: 200 })).jobs
      const jobs = [
        ...all.filter(({ queue }) => queue === HIDDEN_QUEUE).slice(0, 1),
        // The routes of one job are requested only for the types that can have the mark.
        ...all.filter(({ queue, type }) => VISIBLE_QUEUES.includes(queue) && (types?.includes(type) ?? true)),
      ]
      const targets = { jobs, operations: [] as string[], nowMs: harness().now() }
      const leaks: string[] = []
      const statuses = new Map<string, number[]>()
      const request = async (route: string): Promise<void> => {
        const [method = ''] = route.split(' ')
        for (const call of REQUESTS[route]?.(targets) ?? []) {
          const { status, text } = await api.send(method, call)
          const found = new RegExp(`.{0,60}${mark}.{0,30}`, 'i').exec(withoutEcho(text, call, mark))
          if (found !== null) leaks.push(`${method} ${call.path}: ${found[0]}`)
          statuses.set(route, [...(statuses.get(route) ?? []), status])
          if (route !== 'POST operations' || status !== 200) continue
          const { id } = JSON.parse(text)
          targets.operations.push(id)
          await hf.result(id)
        }
      }
      for (const route of [...Object.keys(REQUESTS), 'GET operations/:id', 'GET jobs', 'GET jobs/:queue/:id'])
        await request(route)
      expect(leaks).toEqual([])
      // A request that is malformed, or that has lost its target, would prove nothing.
      const untested = Object.keys(REQUESTS).filter(
        (route) => !statuses.get(route)?.some((status) => [200, 201, 403, 409].includes(status)),
      )
      expect(untested).toEqual([])
      expect([...statuses].filter(([, each]) => each.includes(500))).toEqual([])
    })

    it('tells a restricted user that a hidden job has failed, and who can redrive its sub-job', async () => {
      const hf = await buildScene(harness())
      const api = apiOf(hf, RESTRICTED)
      await eventually(async () => (await api.get('causes')).isOver, 'the scan of dead letters')
      expect((await api.get('causes?type=checkout')).causes).toContainEqual(
        expect.objectContaining({ code: 'INVOKE_FAILED', text: 'a hidden job failed' }),
      )
      const [subJob] = (await hf.list({ type: 'post', state: 'dlq' })).jobs.filter(({ invokedBy }) => invokedBy)
      expect((await api.get(`jobs/${subJob?.id}`)).explanation.suggestedAction).toContain('a queue that you cannot see')
      const shared = (await api.get('workers')).workers.find(({ id }: { id: string }) => id === 'shared')
      expect(shared).toMatchObject({ queues: ['orders'], types: ['pack', 'post'] })
    })
  })
}
