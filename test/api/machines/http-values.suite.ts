/** Tests what machines and steps keep of the responses and errors of real HTTP clients. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { inspect } from 'node:util'
import { defineJob, handle, inThread, retry } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { durableActor, fromJob, handleMachine, type MachineDefinition } from 'holdfast/xstate'
import { expect, it, onTestFinished } from 'vitest'
import { logWhenIdle, startErrand, withWork } from '../../support/errand.ts'
import { within } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const PAYMENT_MODULE = new URL('../../support/handlers/machines/payment.mjs', import.meta.url)
const CALL_MODULE = new URL('http-call.mjs', PAYMENT_MODULE)
const payment: MachineDefinition = (await import(PAYMENT_MODULE.href)).payment
const callJob = defineJob<object>('call', { retry: retry.none() })
const CALLERS = {
  inline: handle(callJob, (await import(CALL_MODULE.href)).default),
  thread: inThread(callJob, CALL_MODULE),
}
const withJob = handleMachine(payment, { actors: { call: fromJob(callJob) } })
const BODY = { card: { reasons: ['funds\0'] } }
const DECLINED = { isAxiosError: true, response: { status: 402, data: BODY, headers: { location: '/1' } } }

/** The path of a request is the status of its response. */
async function serve(): Promise<{ origin: string; paths: unknown[] }> {
  const paths: unknown[] = []
  const headers = { 'content-type': 'application/json', location: '/1', 'set-cookie': 's3cret', connection: 'close' }
  const server = createServer(({ url = '', socket }, response) => {
    paths.push(url)
    if (url === '/reset') socket.destroy()
    else response.writeHead(Number(url.slice(1)), headers).end(JSON.stringify(BODY))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return { origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, paths }
}

export function httpValuesSuite({ harness }: SuiteContext): void {
  it.each([
    ['a promise', [handleMachine(payment)]],
    ['a promise in a thread', [inThread(payment, PAYMENT_MODULE)]],
    ['fromJob', [withJob, CALLERS.inline]],
    ['fromJob in a thread', [withJob, CALLERS.thread]],
  ])('%s keeps responses and errors without credentials', async (_, handlers) => {
    const { origin, paths } = await serve()
    const hf = await harness().connect()
    await harness().worker(hf, { handlers })
    const pay = async (client: string, path: string) => {
      const actor = durableActor(hf, payment, client + path)
      await actor.start({ client, url: origin + path })
      const { value, context } = await within(
        actor.waitFor(({ status }) => status !== 'active'),
        'the final state',
      )
      return [value, context.result]
    }
    const results = await Promise.all([
      pay('fetch', '/201'),
      ...['/201', '/402', '/reset'].map((path) => pay('axios', path)),
    ])
    expect(results).toMatchObject([
      ['paid', { ok: true, status: 201, headers: { location: '/1' } }],
      ['paid', { status: 201, data: BODY, headers: { location: '/1' } }],
      ['declined', DECLINED],
      ['unanswered', { code: 'ECONNRESET' }],
    ])
    expect(paths).toHaveLength(4)
    const jobs = await Promise.all((await hf.list()).jobs.map(({ id }) => hf.get(id)))
    expect(inspect([results, jobs], { depth: null, maxStringLength: null })).not.toContain('s3cret')
  })

  it('fromJob reaches onDone if the output of its job is too large', async () => {
    const hf = await harness().connect()
    await harness().worker(hf, { handlers: [withWork(fromJob(callJob)), handle(callJob, () => 'x'.repeat(2 ** 25))] })
    const [output] = await logWhenIdle(await startErrand(hf, ''))
    expect(() => Object(output).length).toThrow('output was not stored')
  })

  it.each(['inline', 'thread'] as const)('a step keeps the response of its error in every run: %s', async (where) => {
    const { origin, paths } = await serve()
    const codec = encryption({ current: 'a', keys: { a: Buffer.alloc(32, 1) } })
    const hf = await harness().connect(where === 'inline' ? { codec } : {})
    const input = { client: 'axios', url: `${origin}/402` }
    const caught = await hf.enqueue(callJob, { ...input, inStep: true }, { retry: retry.immediate(2) })
    const uncaught = await hf.enqueue(callJob, input)
    await hf.runUntilEmpty({ handlers: [CALLERS[where]] })
    const cause = await caught.result()
    expect(cause).toMatchObject(DECLINED)
    expect(JSON.stringify(cause)).not.toContain('s3cret')
    expect(JSON.stringify(await hf.attempts(caught.id))).toContain('first run saw 402')
    expect(paths).toHaveLength(2)
    expect((await hf.get(uncaught.id))?.lastFailure).not.toHaveProperty('properties')
  })
}
