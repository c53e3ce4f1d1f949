/** The commands for unique jobs, debounce and flow control per key. */
import { join } from 'node:path'
import { connect, defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { cliOnFile, runInProcess, temporaryFolder } from '../../support/cli.ts'
import { silent } from '../../support/silent.ts'

const folder = temporaryFolder()

const cliOn = (name: string) => cliOnFile(join(folder, `${name}.db`))

it('enqueue drops unique duplicates and merges debounced ones, and job shows the key', async () => {
  const { text, json } = await cliOn('deduplication')
  const { id } = await json('enqueue', 'sync', '1', '--unique', 'a b')
  expect(await text('enqueue', 'sync', '2', '--unique', 'a b')).toBe(`${id}  already exists with this unique key\n`)
  expect(await text('job', id)).toMatch(/^unique key +a b$/m)

  const hourly = ['enqueue', 'digest', '1', '--unique', 'u', '--unique-for', '1h']
  const digest = await json(...hourly)
  await text('cancel', digest.id)
  expect(await json(...hourly)).toMatchObject({ id: digest.id, deduplicated: true })

  const debounce = ['--debounce', 'doc', '--debounce-wait', '1h', '--debounce-max-wait', '1h']
  const first = await json('enqueue', 'index', '"draft"', ...debounce)
  expect(await text('enqueue', 'index', '"final"', ...debounce)).toContain('its input was replaced')
  const job = await json('job', first.id)
  expect([job.input, job.runAt - job.createdAt]).toEqual(['final', 3_600_000])
  expect(await text('job', first.id)).toMatch(/^debounce key +doc$/m)
})

it('limit sets and removes fairness, the rate per key and the override of a key', async () => {
  const { text, json } = await cliOn('limits')
  expect(await text('limit', 'api', '--fair', 'on', '--rate-per-key', '100/1m/10')).toMatch(
    /^queue api: rate per key 100 per 1 min, burst 10; fair$/m,
  )
  expect(await text('limit', 'api', '--key', 'acme', '--max-in-flight', '2', '--rate', '5/s', '--weight', '4')).toBe(
    'key acme of queue api: max 2 in flight; rate 5 per 1 s; weight 4\n0 in flight, 0 waiting; active\n',
  )
  expect(await json('limit', 'api', '--key', 'acme', '--rate', 'none')).toMatchObject({
    key: 'acme',
    override: { maxInFlight: 2, rate: null, weight: 4 },
  })
  expect(await text('limit', 'api', '--key', 'other')).toContain('no override')
  expect(await text('limit', 'api', '--fair', 'off', '--rate-per-key', 'none')).toMatch(/^queue api: no limits$/m)
})

it('pause and resume apply to one key, and keys lists it page by page', async () => {
  const { text, json } = await cliOn('pauses')
  const key = "-it's $(a) key"
  for (const each of [key, key, 'b']) await text('enqueue', 'sync', '1', '--queue', 'api', `--concurrency-key=${each}`)
  expect(await text('pause', 'api', `--key=${key}`, '--for', '2h', '--by', 'ops', '--reason', 'expired')).toBe(
    `key ${key} of queue api is paused for 2 h\n`,
  )
  expect(await json('limit', 'api')).toMatchObject({ paused: false })
  const table = await text('keys', 'api')
  expect(table).toMatch(/^-it's \$\(a\) key +2 +0 .* paused for .* by ops, resumes in 2 h: expired +-$/m)
  expect(table).toMatch(/^b +1 +0 .* active +-$/m)
  const first = await json('keys', 'api', '--limit', '1')
  const second = await json('keys', 'api', `--cursor=${first.cursor}`)
  expect([...first.keys, ...second.keys].map((info) => info.key).sort()).toEqual([key, 'b'])
  expect(await text('keys', 'api', '--limit', '1')).toMatch(/^More: --cursor=\S/m)

  expect(await json('resume', 'api', `--key=${key}`)).toMatchObject({ queue: 'api', key, paused: false })
  expect(await text('keys', 'api')).not.toContain('paused')
  await text('pause', 'api', '--for', '2h')
  expect(await text('pause', 'api', '--for', '1m')).toContain('keeps its longer pause')
  expect(await text('queues')).toContain('resumes in 2 h')
})

it('resume says if the key was not paused, and if keys stay paused', async () => {
  const { text } = await cliOn('resume')
  await text('enqueue', 'sync', '1', '--queue', 'api')
  await text('pause', 'api', '--key', 'a')
  expect(await text('resume', 'api', '--key', 'typo')).toBe('key typo of queue api was not paused\n')
  expect(await text('resume', 'api')).toBe(
    'queue api is active\n1 key is still paused. List the keys with: holdfast keys api\n',
  )
  expect(await text('resume', 'api', '--key', 'a')).toBe('key a of queue api is resumed\n')
  expect(await text('resume', 'api')).toBe('queue api is active\n')
})

it('limit does not blame a per-key limit for a job that waits for a handler', async () => {
  const { url, text } = await cliOn('handlers')
  const hf = await connect(url, { logger: silent })
  const known = defineJob<number>('known')
  await hf.enqueue('unknown', 1)
  await hf.enqueue(known, 1)
  await hf.runUntilEmpty({ handlers: [handle(known, () => {})] })
  await hf.close()
  expect(await text('limit', 'default')).toMatch(/^1 deferred: waiting for a handler/m)
})

it.each([
  ['enqueue a 1 --unique-for 1h', '--unique-for requires --unique'],
  ['enqueue a 1 --debounce k', '--debounce requires --debounce-wait'],
  ['enqueue a 1 --debounce-max-wait 1s', '--debounce-max-wait requires --debounce'],
  ['enqueue a 1 --unique k --debounce k --debounce-wait 1s', 'either --unique or --debounce'],
  ['enqueue a 1 --unique=', 'unique.key'],
  ['limit api --weight 2', '--weight requires --key'],
  ['limit api --key k --fair on', '--fair applies to the whole queue'],
  ['limit api --fair maybe', "expected 'on' or 'off'"],
  ['limit api --key= --rate 1/s', 'key'],
  ['pause api --key=', 'key'],
  ['pause api --for 0', 'at least 1 ms'],
  ['keys api --limit 501', 'limit'],
])('rejects %s', async (command, problem) => {
  const { code, stdout, stderr } = await runInProcess([...command.split(' '), '--url', 'memory:'])
  expect([code, stdout]).toEqual([2, ''])
  expect(stderr.trimEnd().split('\n').at(-1)).toContain(problem)
})
