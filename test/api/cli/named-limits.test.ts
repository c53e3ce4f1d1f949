/** Tests `holdfast limits`, and how `jobs` and `doctor` show named limits. */
import { join } from 'node:path'
import { connect, defineJob, defineLimit, handle } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { cliOnFile, runInProcess, temporaryFolder } from '../../support/cli.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { silent } from '../../support/silent.ts'

const folder = temporaryFolder()

it('shows, pauses and resumes a named limit without its definition', async () => {
  const file = join(folder, 'limits.db')
  const { text, json } = await cliOnFile(file)
  const run = (...args: string[]) => runInProcess([...args, '--url', `sqlite:${file}`])
  expect(await json('limits')).toEqual({ limits: [] })
  const hf = await connect(`sqlite:${file}`, { logger: silent })
  onTestFinished(() => hf.close())
  const [api, call] = [defineLimit('api', [{ limit: 10, per: '1h' }]), defineJob('call')]
  await hf.take(api, { key: 42 })
  expect(await text('limits', 'api')).toMatch(/^api +42 +active +0 +1 of 10 per 1 h$/m)
  for (const args of ['--resume', 'api --resume', 'api --key 42 --pause', 'api --for 1h', 'api --pause --resume'])
    expect([args, (await run('limits', ...args.split(' '))).code]).toEqual([args, 2])

  expect(await text('limits', 'api', '--key', '42', '--pause', '--for', '10h')).toContain('paused for another')
  await hf.enqueue(call, null)
  const worker = await hf.worker({ handlers: [handle(call, (_, ctx) => ctx.take(api, { key: 42 }))] })
  await expectEventually(() => text('jobs')).toMatch(/paused limit api, starts in about (9|10)\b/)
  await worker.stop()
  expect((await run('doctor')).stdout).toContain('Limit api: paused for another')
  expect(await json('limits', 'api', '--key', '42', '--resume')).toMatchObject({ limits: [{ pausedUntil: null }] })
})
