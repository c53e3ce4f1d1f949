/** Checks that the commands select exactly one tenant with `--concurrency-key`. */
import { join } from 'node:path'
import { connect, defineJob, handle, retry } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { cliOnFile, temporaryFolder } from '../../support/cli.ts'
import { silent } from '../../support/silent.ts'

const folder = temporaryFolder()

it('lists, replays, cancels and purges one tenant', async () => {
  const { url, run, text, json } = await cliOnFile(join(folder, 'tenants.db'))
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  const sync = defineJob('sync', { retry: retry.none() })
  await hf.enqueue(sync, null, { concurrencyKey: 'acme' })
  await hf.enqueue(sync, null, { concurrencyKey: 'globex', idempotencyKey: 'acme' })
  await hf.runUntilEmpty({ handlers: [handle(sync, () => Promise.reject(new Error('no')))] })
  const acme = ['--concurrency-key', 'acme']

  expect(await text('dlq')).toMatch(/CONCURRENCY KEY\n.*globex\n.*acme\n/)
  expect((await json('jobs', ...acme)).jobs).toMatchObject([{ concurrencyKey: 'acme' }])
  for (const command of [
    ['redrive', '--all'],
    ['dlq', '--replay'],
  ])
    expect((await run(...command, '--key', 'acme')).stderr).toContain('--concurrency-key')
  expect(await json('dlq', '--replay', ...acme)).toMatchObject({ replayed: 1 })
  // The previous release would not apply the filter, so it must have no handler for the operation.
  expect((await hf.list({ queue: 'holdfast.operations' })).jobs).toMatchObject([{ type: 'holdfast.operation.keyed' }])
  expect(await json('cancel', '--all', ...acme)).toMatchObject({ done: 1 })
  const purge = ['purge', 'default', '--state', 'dlq,cancelled']
  expect((await run(...purge, '--concurrency-key', '')).code).not.toBe(0)
  expect(await json(...purge, ...acme)).toMatchObject({ removed: 2 })
  expect((await hf.list({ queue: 'default' })).jobs).toMatchObject([{ concurrencyKey: 'globex', state: 'dlq' }])
})
