/** An import with `enqueue --jsonl` that is interrupted or repeated. */
import { randomUUID } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { connect } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { runInProcess, startCli, temporaryFolder } from '../../support/cli.ts'
import { requirePosix } from '../../support/platform.ts'
import { silent } from '../../support/silent.ts'

const folder = temporaryFolder()
const KEY = ['--idempotency-key', 'march']

async function setUp() {
  const file = join(folder, randomUUID())
  const url = `sqlite:${file}.db`
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  const argsFor = (content: string | Buffer) => {
    writeFileSync(file, content)
    return ['enqueue', 'send', '--jsonl', file, '--url', url]
  }
  const send = (content: string | Buffer, ...flags: string[]) => runInProcess([...argsFor(content), ...flags])
  /** Imports 3,000 lines after a blank one. A codec runs `action` while the second batch is being sent. */
  const interrupt = (action: string, ...flags: string[]) => {
    requirePosix('signals')
    const codec = `let count = 0
      const raise = (signal) => process.kill(process.pid, signal)
      export const codec = { decode: (bytes) => bytes, encode(bytes) { if (++count === 1500) { ${action} } return bytes } }`
    writeFileSync(`${file}.mjs`, codec)
    return startCli([...argsFor('\n1'.repeat(3_000)), '--codec', `${file}.mjs`, ...flags]).ended
  }
  return { hf, send, interrupt }
}

it('skips the same lines however the file was saved', async () => {
  const { send } = await setUp()
  const content = '{"id":1,"to":"Zoë"}\n12345678901234567890\n'
  const { ids } = JSON.parse((await send(content, ...KEY, '--json')).stdout)
  for (const variant of [
    `\ufeff${content.replaceAll('\n', '\r\n\r\n')}`,
    Buffer.from(`\ufeff${content}`, 'utf16le'),
    ' { "to": "Zo\\u00eb", "id": 1.0 }\r12345678901234567890',
  ])
    expect(JSON.parse((await send(variant, ...KEY, '--json')).stdout)).toEqual({ enqueued: 0, skipped: 2, ids })
  expect((await send('12345678901234567891', ...KEY)).stdout).toMatch(/^1 enqueued/)
  expect((await send(content, '--idempotency-key', 'april')).stdout).toMatch(/^2 enqueued/)
})

it('enqueues equal lines, and the rest of a file', async () => {
  const { hf, send } = await setUp()
  expect((await send('1\n1\n2', ...KEY)).stdout).toBe('3 enqueued, 0 skipped as already enqueued\n')
  expect((await send('2\n3\n4', ...KEY)).stdout).toBe('2 enqueued, 1 skipped as already enqueued\n')
  expect((await send('1\n1\n2\n3\n4\n1', ...KEY)).stdout).toBe('1 enqueued, 5 skipped as already enqueued\n')
  // The next release must derive the same key.
  expect(await hf.getByIdempotencyKey('default', 'jsonl:HgEGVmn1TLloZKMcCojdOHHxuWGozFE_--c_0mAYNtE:3')).toMatchObject({
    input: 1,
  })
})

it('rejects an empty or shared key, and a line that is too deep', async () => {
  const { hf, send } = await setUp()
  for (const flags of [
    ['--idempotency-key='],

    [...KEY, '--key=a'],
    ['--unique=a'],
  ])
    expect(await send('1\n2', ...flags)).toMatchObject({ code: 2 })
  expect((await send(`1\n${'['.repeat(50_000)}${']'.repeat(50_000)}`, ...KEY)).stderr).toContain('line 2: input')
  expect(await hf.count()).toBe(0)
})

it('names the last stored line after Ctrl-C', async () => {
  const { hf, interrupt } = await setUp()
  const { signal, stderr } = await interrupt("raise('SIGINT')")
  expect(stderr).toContain(
    '2,000 of 3,000 jobs were enqueued; the last stored line is line 2001; continue from line 2002',
  )
  expect([signal, await hf.count()]).toEqual(['SIGINT', 2_000])
})

it('completes an interrupted import of dependent jobs', async () => {
  const { hf, send, interrupt } = await setUp()
  const flags = [...KEY, '--after', (await hf.enqueue('parent', null)).id]
  expect(await interrupt("raise('SIGTERM')", ...flags)).toMatchObject({
    signal: 'SIGTERM',
    stderr: expect.stringContaining('line 2001; run the same command again'),
  })
  expect((await send('1\n'.repeat(3_000), ...flags)).stdout).toMatch(/^1,000 enqueued, 2,000 skipped/)
})

it.each([
  ['a second signal', "process.emit('SIGINT', 'SIGINT'); process.emit('SIGTERM', 'SIGTERM')"],
  ['a failure', "throw new Error('down')"],
])('names the lines with an unknown outcome after %s', async (_, action) => {
  const { interrupt } = await setUp()
  expect((await interrupt(action)).stderr).toContain('is line 1001; line 1002 to line 2001 may also be stored')
})
