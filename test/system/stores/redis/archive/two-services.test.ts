/** Two services with different retention share a server, through restarts and memory pressure in a random order. */
import { type ConnectOptions, connect, defineJob, type Holdfast, handle } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { ServerClock } from '../../../../support/clock/server-clock.ts'
import { decline } from '../../../../support/hooks.ts'
import { seeds } from '../../../../support/seeds.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { silent } from '../../../../support/silent.ts'
import { SeededRandom } from '../../../../support/simulation/random.ts'

const COUNT = 3
/** Memory pressure spares the newest 1,000 jobs of a queue. */
const HISTORY_SIZE = 1_100
const RETENTION = {
  billing: { completed: 'forever', dead: 'forever' },
  // The completed jobs in `logs` have the default retention, so they may expire early.
  mail: {
    dead: { age: '1m', count: COUNT },
    queues: { mail: { completed: { count: COUNT } }, shared: { completed: { count: COUNT } } },
  },
} as const satisfies Record<string, ConnectOptions['retention']>
type Service = keyof typeof RETENTION
const SERVICES: readonly Service[] = ['billing', 'mail']

const workerOf = (service: Service) => ({
  handlers: [handle(defineJob(service), (fails) => (fails ? decline() : null))],
  queues: service === 'mail' ? ['mail', 'shared', 'logs'] : ['billing', 'shared'],
  concurrency: 100,
})

test.each(seeds(2))('no job is deleted that its own service retains (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  const clock = await ServerClock.make()
  const server = await RedisServer.start({ env: clock.env, appendOnly: true, appendFsync: 'no' })
  const open = (service: Service) => connect(server.url, { logger: silent, retention: RETENTION[service] })
  const clients: Record<Service, Holdfast> = { billing: await open('billing'), mail: await open('mail') }
  onTestFinished(async () => {
    for (const service of SERVICES) await clients[service].close()
    await server.stop()
    await clock.remove()
  })
  const expected = { billing: 0, shared: [] as string[], mail: [] as string[] }

  async function finish(service: Service, queue: string, inputs: readonly boolean[]): Promise<string[]> {
    const jobs = await clients[service].enqueueMany(
      inputs.map((input) => ({ job: service, input, options: { queue } })),
    )
    await clients[service].runUntilEmpty(workerOf(service))
    return jobs.map(({ id }) => id)
  }
  const outcomes = (): boolean[] => Array.from({ length: 8 }, () => random.chance(0.5))
  const maintain = async (): Promise<void> => {
    for (const service of SERVICES) await clients[service].maintain()
  }
  async function restart(service: Service): Promise<void> {
    await clients[service].close()
    clients[service] = await open(service)
    // This worker has a heartbeat for the queues, and leaves the jobs to the runs.
    if (random.chance(0.5))
      await clients[service].worker({ ...workerOf(service), handlers: [handle(defineJob('idle'), decline)] })
  }
  const steps = {
    async charge() {
      expected.billing += (await finish('billing', 'billing', outcomes())).length
      expected.shared.push(...(await finish('billing', 'shared', outcomes())))
    },
    async send() {
      await finish('mail', 'shared', outcomes())
      expected.mail = await finish('mail', 'mail', Array(COUNT).fill(false))
    },
    async missDeadline() {
      await clients.billing.enqueue('billing', false, { queue: 'billing', deadline: Date.now() - 1 })
      expected.billing += 1
    },
    restartBilling: () => restart('billing'),
    restartMail: () => restart('mail'),
    restartServer: () => server.restart(),
    wait: () => clock.advance(3_600_000),
    async fillMemory() {
      await server.command('CONFIG', 'SET', 'maxmemory', 1)
      await maintain()
      await server.command('CONFIG', 'SET', 'maxmemory', 0)
    },
  }

  expected.billing += (await finish('billing', 'billing', Array(HISTORY_SIZE).fill(false))).length
  await finish('mail', 'logs', Array(HISTORY_SIZE).fill(false))
  const names = Object.keys(steps) as (keyof typeof steps)[]
  const shuffled = [...names, ...names].map((name) => ({ name, rank: random.next() })).sort((a, b) => a.rank - b.rank)
  const order = [...shuffled.map(({ name }) => name), 'send', 'fillMemory'] as const
  for (const [index, name] of order.entries()) {
    await steps[name]()
    await clients.mail.maintain()
    const trace = order.slice(0, index + 1).join(', ')
    expect((await clients.billing.stats('billing')).total, trace).toBe(expected.billing)
    const jobs = await Promise.all([...expected.shared, ...expected.mail].map((id) => clients.billing.get(id)))
    expect(jobs, trace).not.toContain(null)
  }
  expect((await clients.mail.stats('mail')).total).toBe(COUNT)
  expect((await clients.mail.stats('logs')).total).toBeLessThan(HISTORY_SIZE)
})
