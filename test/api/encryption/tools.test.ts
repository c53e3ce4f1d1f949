/** Tests the CLI and the dashboard on encrypted jobs, with and without the key. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { connect, defineEntity, type Holdfast, handle, handleEntity, PermanentError } from 'holdfast'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { runInProcess, temporaryFolder } from '../../support/cli.ts'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { keyed, MODULE, task } from '../../support/suites/codec/workload.ts'

const folder = temporaryFolder()

async function storeWithDeadLetter(name: string) {
  const url = `sqlite:${join(folder, `${name}.db`)}`
  const hf = await connect(url, { ...keyed(1), logger: silent })
  onTestFinished(() => hf.close())
  const { id } = await hf.enqueue(task, 'secret')
  const failing = handle(task, async (input, ctx) => {
    await Promise.all([ctx.progress(input), ctx.emit(input), ctx.step('step', () => input)])
    throw new PermanentError('declined')
  })
  await hf.runUntilEmpty({ handlers: [failing] })
  return { url, hf, id }
}

it('the CLI shows values only with --codec, and manages jobs without it', async () => {
  const { url, hf, id } = await storeWithDeadLetter('cli')
  const run = (...args: string[]) => runInProcess([...args, '--url', url])
  const codec = ['--codec', fileURLToPath(MODULE)]
  expect((await run('job', id)).stdout).toMatch(/^input +"\[encrypted\]"$/m)
  expect((await run('job', id, ...codec)).stdout).toMatch(/^input +"secret"$/m)
  expect((await run('steps', id, '--json')).stdout).toContain('[encrypted]')
  for (const command of [['dlq'], ['explain', id], ['job', id, '--graph']]) expect((await run(...command)).code).toBe(0)
  expect((await run('replay', id, '--input', '1')).stderr).toContain('is encrypted; pass --codec')
  expect((await run('replay', id, '--restart')).code).toBe(0)
  const replayId = (await hf.list({ state: 'queued' })).jobs[0]?.id ?? ''
  expect((await run('cancel', replayId)).code).toBe(0)
  expect(await hf.get(replayId)).toMatchObject({ state: 'cancelled', input: 'secret' })
  const enqueued = JSON.parse((await run('enqueue', 'task', '1', '--json', ...codec)).stdout)
  expect(JSON.parse((await run('job', enqueued.id, '--json')).stdout).input).toBe('[encrypted]')
  expect((await run('jobs', '--codec', join(folder, 'missing.mjs'))).stderr).toContain('the module does not exist')
})

it('the dashboard shows encrypted values as such, and replays the job but does not edit its input', async () => {
  const { url, hf, id } = await storeWithDeadLetter('dashboard')
  const keyless = await connect(url, { logger: silent })
  onTestFinished(() => keyless.close())
  const dashboard = keyless.dashboard({ authorize: () => ({ name: 'anna', can: 'all' }) })
  const request = async (path: string, init?: RequestInit) =>
    (await dashboard(new Request(`http://localhost/api/jobs/${id}${path}`, init))).json()
  const replay = (body: object) =>
    request('/replay', {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'x-holdfast': '1', origin: 'http://localhost' },
      body: JSON.stringify(body),
    })
  expect(await request('')).toMatchObject({ job: { id, progress: '[encrypted]' } })
  expect(await request('/values')).toMatchObject({ input: '[encrypted]' })
  expect(await request('/steps/1')).toMatchObject({ value: '[encrypted]' })
  expect(JSON.stringify(await request('/output'))).toContain('is encrypted')
  expect(JSON.stringify(await replay({ requestId: 'a', input: '[encrypted]' }))).toContain('cannot be edited')
  const replayed = (await replay({ requestId: 'b', resume: false })) as { id: string }
  expect((await hf.get(replayed.id))?.input).toBe('secret')
})

describe('without the codec of a live worker', () => {
  const url = `sqlite:${join(folder, 'live.db')}`
  const run = (...args: string[]) => runInProcess([...args, '--url', url])
  const counter = defineEntity('counter', { initial: () => 0 })
  const ids = { waiting: '', dead: '', unrelated: '' }
  let hf: Holdfast
  let keyless: Holdfast

  beforeAll(async () => {
    hf = await connect(url, { ...keyed(1), logger: silent })
    keyless = await connect(url, { logger: silent })
    ids.waiting = (await hf.enqueue(task, null, { delay: '1d' })).id
    ids.unrelated = (await keyless.enqueue('unrelated', null)).id
    // This job is older than the codec.
    const dead = await keyless.enqueue(task, 'plain')
    ids.dead = dead.id
    await hf.schedule('nightly', task, 'secret', { every: '1d' })
    const failing = handle(task, () => Promise.reject(new PermanentError('declined')))
    await hf.worker({ handlers: [failing, handleEntity(counter, { add: (count) => count })] })
    await dead.result().catch(() => null)
    await eventually(async () => (await hf.workers()).length > 0, 'the heartbeat')
  })
  afterAll(() => Promise.all([hf.close(), keyless.close()]))

  const storedBytes = (): string => ['', '-wal'].map((end) => readFileSync(join(folder, `live.db${end}`))).join('')

  it('the CLI refuses to store a new value', async () => {
    const value = '{"card":"leaked"}'
    writeFileSync(join(folder, 'inputs.jsonl'), value)
    const commands = [
      ['enqueue', 'task', value],
      ['enqueue', 'task', '--jsonl', join(folder, 'inputs.jsonl')],
      ['signal', ids.waiting, 'go', value],
      ['event', 'paid', 'order-1', value],
      ['replay', ids.dead, '--input', value],
      ['entity', 'send', 'counter', 'a', 'add', value],
    ]
    const refused = { code: 2, stderr: expect.stringContaining('Pass --codec') }
    for (const command of commands) expect(await run(...command), command.join(' ')).toMatchObject(refused)
    expect(await run('entities', 'counter', '--state', 'a', '--send', 'add', '--input', value, '--yes')).toMatchObject(
      refused,
    )
    for (const command of commands)
      expect(await run(...command, '--codec', fileURLToPath(MODULE))).toMatchObject({ code: 0 })
    expect(storedBytes()).not.toContain('leaked')
  })

  it('the CLI still copies stored values, and writes for other workers', async () => {
    const commands = [
      ['replay', ids.dead],
      ['schedule', 'run', 'nightly'],
      ['signal', ids.waiting, 'empty'],
      ['signal', ids.unrelated, 'go', '1'],
      ['enqueue', 'unrelated', '1'],
      ['enqueue', 'task', '1', '--queue', 'other'],
      ['entity', 'delete', 'counter', 'b', '--erase', '--yes'],
    ]
    for (const command of commands) expect(await run(...command), command.join(' ')).toMatchObject({ code: 0 })
  })

  it('the dashboard refuses to store a new value', async () => {
    const dashboard = keyless.dashboard({
      authorize: () => ({ can: ['enqueue', 'replay', 'signal', 'send'], inputs: true }),
    })
    const headers = { 'content-type': 'application/json', 'x-holdfast': '1', origin: 'http://localhost' }
    const bodies = {
      jobs: { type: 'task', input: 'leaked' },
      [`jobs/${ids.waiting}/signal`]: { requestId: 'a', name: 'go', value: 'leaked' },
      [`jobs/${ids.dead}/replay`]: { requestId: 'b', input: 'leaked' },
      'entities/default/counter/send': { requestId: 'c', key: 'a', type: 'add', input: 'leaked' },
    }
    for (const [path, body] of Object.entries(bodies)) {
      const request = new Request(`http://localhost/api/${path}`, {
        method: 'POST',
        headers,
        body: JSON.stringify(body),
      })
      expect(await (await dashboard(request)).text(), path).toContain('has a codec')
    }
    expect(storedBytes()).not.toContain('leaked')
  })
})
