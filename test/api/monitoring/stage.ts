/** Runs clients on one store in virtual time. The first client has no workers, and serves the dashboard. */
import type { ConnectOptions, DashboardOptions } from 'holdfast'
import { openClient } from '#dist/src/client/client.js'
import { over } from '../../support/faulty-backend.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

export async function stage(shared: ConnectOptions = {}) {
  const { world, process: server, store } = virtualClient(() => ({}))
  const random = new SeededRandom(1)
  const sleep = (ms: number) => new Promise<void>((resolve) => server.set(resolve, ms))
  const done = <T>(work: Promise<T>): Promise<T> => settledAt(world, work, 1e7).then(() => work)
  async function connect(options: ConnectOptions = {}) {
    const process = world.process('client')
    const link = { calls: [] as string[], before: (_type: string, _request: object): unknown => null }
    const call = async (type, request) => {
      link.calls.push(type)
      await link.before(type, request)
      return store.call(type, request)
    }
    const platform = { clock: process, timers: process, random, backend: over(store, { call }) }
    return { process, link, hf: await openClient({ ...platform, options: { logger: silent, ...shared, ...options } }) }
  }
  const { hf, link } = await connect()
  const request = (path: string, options: DashboardOptions = {}) =>
    hf.dashboard({ authorize: () => 'read', ...options })(new Request(`http://localhost/api/${path}`))
  // The dashboard loads its routes with the first request, which takes real time.
  await request('unknown')
  const get = async (path: string, options?: DashboardOptions) => (await request(path, options)).json()
  const findings = async (options?: DashboardOptions) => (await get('overview', options)).verdicts
  const add = (job, length: number, optionsOf = (_index: number) => ({})) =>
    done(hf.enqueueMany(Array.from({ length }, (_, input) => ({ job, input, options: optionsOf(input) }))))
  return { hf, link, store, connect, sleep, done, get, findings, add, pass: (ms: number) => done(sleep(ms)) }
}
