/** `enqueue --jsonl`, `cancel --all` and `retry --all`. */
import { randomUUID } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { connect } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { cliOnFile, temporaryFolder } from '../../support/cli.ts'
import { silent } from '../../support/silent.ts'

const folder = temporaryFolder()

async function setUp() {
  const path = join(folder, randomUUID())
  const cli = await cliOnFile(`${path}.db`)
  const hf = await connect(cli.url, { logger: silent })
  onTestFinished(() => hf.close())
  const enqueue = (content: string | Buffer, ...flags: string[]) => {
    writeFileSync(path, content)
    return cli.run('enqueue', 'send', '--jsonl', path, ...flags)
  }
  return { ...cli, hf, enqueue }
}

it('enqueues the lines of a Windows file in order', async () => {
  const { hf, enqueue } = await setUp()
  const content = Buffer.from('\ufeff{"to":"Zoë\u2028"}\r\n\r\n[1]\r\n12345678901234567890', 'utf16le')
  expect(await enqueue(content, '--queue', 'mail')).toMatchObject({ code: 0, stdout: '3 enqueued\n' })
  const { jobs } = await hf.list({ queue: 'mail', order: 'oldest', inputs: true })
  expect(jobs.map(({ input }) => input)).toEqual([{ to: 'Zoë\u2028' }, [1], 12345678901234567890n])
})

it('stores nothing if any line is invalid', async () => {
  const { hf, enqueue } = await setUp()
  const cases = [
    ['1\n\n{"a":', 'line 3: not valid JSON'],
    ['1\n{"a":1,"a":2}', 'line 2: '],
    [`1\n\n${'['.repeat(200)}${']'.repeat(200)}`, 'line 3: input'],
    ['{\n"a":1\n}', 'line 1: expected a whole JSON value'],
    ['[{"a":1},{"a":2}]', 'the only line is an array'],
    [Buffer.concat([Buffer.from('"Zoë"\n\n'), Buffer.from('"Müller"\n4', 'latin1')]), 'line 3: the text is neither'],
    [gzipSync('1\n2'), 'unpack the file if it is compressed'],
    ['name,email\nAda,ada@example.org', 'convert CSV or another format to JSON'],
    ['1\n2', 'share one key', '--key', 'a'],
    ['1\n2', 'not both', '--input', '3'],
  ] as const
  for (const [content, message, ...flags] of cases)
    expect(await enqueue(content, ...flags)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) })
  expect(await hf.count()).toBe(0)
})

it('says where an enqueue rate has stopped the file', async () => {
  const { hf, enqueue } = await setUp()
  await hf.setPolicy('default', { enqueueRate: { limit: 2, per: '1h' } })
  expect((await enqueue('1\n\n2\n3\n4')).stderr).toMatch(/2 of 4 jobs were enqueued.*line 4/)
})

it('promotes and cancels by filter, but only with --all', async () => {
  const { hf, run, text } = await setUp()
  for (const type of ['a', 'a', 'b']) await hf.enqueue(type, null, { delay: '1d' })
  for (const args of [
    [],
    ['--type', 'a'],
    ['x', '--all'],
    ['x', '--dry-run'],
    ['--all', '--force'],
    ['--all', '--queue', ''],
  ])
    expect([args, (await run('cancel', ...args)).code]).toEqual([args, 2])
  expect(await text('cancel', '--all', '--dry-run')).toBe('3 would be cancelled\n')
  expect(await text('retry', '--all', '--type', 'a')).toBe('2 made ready\n')
  expect(await text('cancel', '--all', '--state', 'scheduled')).toBe('1 cancelled\n')
  expect((await hf.stats()).counts).toMatchObject({ queued: 2, cancelled: 1 })
})
