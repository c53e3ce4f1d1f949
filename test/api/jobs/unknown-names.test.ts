/** A name that Holdfast does not know is rejected wherever ignoring it would select or show more jobs. */
import { connect, defineJob, handle } from 'holdfast'
import { pino } from 'pino'
import { expect, onTestFinished, test } from 'vitest'
import { silent } from '../../support/silent.ts'

const task = defineJob('task')
const handlers = [handle(task, () => null)]
const WRITE = { 'content-type': 'application/json', 'x-holdfast': '1', 'sec-fetch-site': 'same-origin' }
const rejectionOf = (name) => ({ code: 'INVALID_ARGUMENT', message: expect.stringContaining(`.${name}: unknown`) })

async function open(options = {}) {
  const hf = await connect('memory:', { logger: silent, ...options })
  onTestFinished(() => hf.close())
  for (const queue of ['mail', 'billing']) await hf.enqueue(task, null, { queue, delay: '1d' })
  return hf
}

test.each(['list', 'count', 'cancelMany', 'retryNowMany', 'replayMany', 'redrive'])(
  '%s rejects an unknown condition, and changes no job',
  async (call) => {
    const hf = await open()
    await expect(hf[call]({ lane: 'mail' })).rejects.toMatchObject(rejectionOf('lane'))
    expect(await hf.count({ state: 'scheduled' })).toBe(2)
  },
)

test.each([
  ['a field', (lanes) => ({ lanes })],
  ['an inherited field', (lanes) => Object.create({ lanes })],
  ['a getter', (lanes) => Object.create(Object.defineProperty({}, 'lanes', { get: () => lanes }))],
])('workers and retention reject an unknown option that is %s', async (_, create) => {
  const hf = await open()
  const options = Object.assign(create(['mail']), { handlers })
  await expect(hf.worker(options)).rejects.toMatchObject(rejectionOf('lanes'))
  await expect(hf.runUntilEmpty(options)).rejects.toMatchObject(rejectionOf('lanes'))
  await expect(open({ retention: create({ mail: {} }) })).rejects.toMatchObject(rejectionOf('lanes'))
})

test.each(['jobs', 'causes', 'types/task'])('GET %s rejects an unknown parameter', async (route) => {
  const dashboard = (await open()).dashboard({ authorize: () => 'act' })
  const get = (query) => dashboard(new Request(`http://localhost/api/${route}?${query}`))
  expect((await get('queue=mail')).status).toBe(200)
  const response = await get('lane=mail')
  expect([response.status, await response.json()]).toMatchObject([400, { error: rejectionOf('lane') }])
})

test.each([
  { action: 'cancel', filter: { lane: 'mail' } },
  { action: 'redrive', filter: { lane: 'mail' } },
  { action: 'cancel', lane: 'mail' },
])('the bulk operation %j is rejected', async (request) => {
  const hf = await open()
  const body = JSON.stringify({ requestId: 'a', asOf: Date.now(), ...request })
  const dashboard = hf.dashboard({ authorize: () => 'act' })
  const response = await dashboard(
    new Request('http://localhost/api/operations', { method: 'POST', headers: WRITE, body }),
  )
  expect([response.status, await response.json()]).toMatchObject([400, { error: rejectionOf('lane') }])
  expect(await hf.count({})).toBe(2)
})

const users = {
  'a field': (key) => ({ name: 'anna', [key]: ['mail'] }),
  'an inherited field': (key) => Object.create({ name: 'anna', [key]: ['mail'] }),
  'a getter of a class with methods': (key) =>
    new (class {
      get [key]() {
        return ['mail']
      }
      signOut() {}
    })(),
}
test.each(Object.entries(users))('authorize restricts a user by %s, or denies access', async (_, user) => {
  const errors = []
  const hf = await open({ logger: pino({ level: 'error' }, { write: (line) => errors.push(line) }) })
  const listAs = async (result) =>
    (await hf.dashboard({ authorize: () => result })(new Request('http://localhost/api/jobs'))).json()
  expect(await listAs(user('queues'))).toMatchObject({ jobs: [{ queue: 'mail' }] })
  for (const key of ['lanes', 'queue']) {
    expect(await listAs(user(key))).toEqual({ error: expect.objectContaining({ code: 'INTERNAL' }) })
    expect(errors.pop()).toContain(`authorize.${key}: unknown`)
  }
})
