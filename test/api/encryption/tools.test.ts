/** Tests the CLI and the dashboard on encrypted jobs, with and without the key. */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { connect, handle, PermanentError } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { runInProcess, temporaryFolder } from '../../support/cli.ts'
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
  expect((await run('replay', id)).code).toBe(0)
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
  const replayed = (await replay({ requestId: 'b' })) as { id: string }
  expect((await hf.get(replayed.id))?.input).toBe('secret')
})
