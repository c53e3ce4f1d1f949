/**
 * Invalid input, including a path to the wrong file, produces one line on standard error and exit code 2, without a
 * stack trace.
 */
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { type CliRun, runCli, runInProcess, temporaryFolder } from '../../support/cli.ts'

const folder = temporaryFolder()
const at = (name: string): string => join(folder, name)
const MEMORY = ['--url', 'memory:']
/** An abbreviated output of `job ID --json`. */
const PRINTED = '{"id":"a/1","type":"a","input":{"url":"redis://***@host"},"hasOutput":false,"history":[]}'

function expectOneLine({ code, stdout, stderr }: Omit<CliRun, 'signal'>, message: RegExp): void {
  expect({ code, stdout, lines: stderr.split('\n').length - 1 }).toEqual({ code: 2, stdout: '', lines: 1 })
  expect(stderr).toMatch(message)
  expect(stderr).not.toMatch(/^ +at /m)
}

async function expectRejection(args: readonly string[], message: RegExp, env?: Record<string, string>): Promise<void> {
  expectOneLine(await runInProcess(args, env), message)
}

beforeAll(async () => {
  writeFileSync(at('not-a-database.db'), 'this is text, and long enough to be read as a header of a database file')
  for (const name of ['readonly.db', 'unreadable.db']) {
    const { code, stderr } = await runInProcess(['migrate', '--url', `sqlite:${at(name)}`])
    if (code !== 0) throw new Error(stderr)
  }
  chmodSync(at('readonly.db'), 0o444)
  chmodSync(at('unreadable.db'), 0o000)
  mkdirSync(at('folder'))
  const contract = `{ type: 'a', queue: 'default', retry: null, timeoutMs: null, maxCrashes: 3, keepResultMs: null, input: null, output: null }`
  const handler = `{ kind: 'inline', contract: ${contract}, run: () => 1 }`
  writeFileSync(at('no-default.mjs'), 'export const handlers = []')
  writeFileSync(at('empty.mjs'), 'export default []')
  writeFileSync(at('two.mjs'), `export default [${handler}, ${handler}]`)
  writeFileSync(at('broken.mjs'), 'export default [')
  writeFileSync(at('throws.mjs'), `throw new Error('on load\\nsecond line')`)
  writeFileSync(at('fine.mjs'), `export default [${handler}]`)
})

describe('bad usage', () => {
  it.each<[string[], RegExp]>([
    [[], /no command/],
    [['jbos'], /unknown command 'jbos'; did you mean 'jobs'\?/],
    [['ls'], /unknown command 'ls'; did you mean 'jobs'\?/],
    [['frobnicate'], /unknown command 'frobnicate'; see holdfast help/],
    [['jobs', ...MEMORY, '--colour'], /Unknown option '--colour'; usage: holdfast jobs/],
    [['enqueue', ...MEMORY, 'a', '1', '--prioritty', '1'], /'--prioritty'; did you mean --priority\?/],
    [['enqueue', ...MEMORY, 'a', '{name:', 'Ada}'], /unexpected argument 'Ada}'; put JSON in quotes/],
    [['jobs', ...MEMORY, 'extra'], /unexpected argument 'extra'/],
    [['jobs'], /no store specified: pass --url URL or set HOLDFAST_URL/],
    [['job', ...MEMORY], /missing argument; usage: holdfast job ID/],
    [['enqueue', ...MEMORY, 'a'], /missing argument/],
    [['jobs', '--url'], /argument missing/],
    [['bench'], /npm run bench/],
    [['help', 'nothing'], /unknown command 'nothing'/],
  ])('%j', (args, message) => expectRejection(args, message))

  it('ignores an empty HOLDFAST_LOG, as Compose files produce', async () => {
    const { code } = await runCli(['stats', ...MEMORY], { env: { HOLDFAST_LOG: '' } })
    expect(code).toBe(0)
    expect((await runInProcess(['stats', ...MEMORY], { HOLDFAST_LOG: 'DEBUG' })).code).toBe(0)
  })
  it('rejects an unknown HOLDFAST_LOG level', () =>
    expectRejection(['stats', ...MEMORY], /HOLDFAST_LOG/, { HOLDFAST_LOG: 'loud' }))
})

describe('bad values', () => {
  it.each<[string[], RegExp]>([
    [['--delay', 'soon'], /^holdfast: --delay: expected a duration from 0 ms to 100 years, .*"soon"/],
    [['--timeout', '-5'], /^holdfast: --timeout: expected a duration from 0 ms to 100 years, .*"-5"/],
    [['--run-at', 'tomorrow'], /runAt: .*INVALID_INSTANT/],
    [['--deadline', '2030-01-01'], /deadline: .*INVALID_INSTANT/],
    [['--priority', 'high'], /--priority: expected a number/],
    [['--priority', '1.5'], /priority: expected a whole number/],
    [['--priority', '3000000000'], /priority: expected a whole number/],
    [['--max-attempts', '0'], /maxAttempts: expected a whole number/],
    [['--queue', 'a queue'], /queue: .*INVALID_NAME/],
    [['--key', ''], /idempotencyKey: /],
    [['--metadata', '[1]'], /--metadata: expected a JSON object/],
    [['--metadata', '{'], /--metadata: not valid JSON/],
    [['--metadata', '{"id":9007199254740993}'], /--metadata: 9007199254740993 is too large for a number/],
    [['--namespace', 'a b'], /namespace: .*INVALID_NAME/],
    [['--delay', '1s', '--run-at', '0'], /either delay or runAt/],
  ])('enqueue %j', (flags, message) => expectRejection(['enqueue', 'a', '{}', ...MEMORY, ...flags], message))

  it.each<[string[], RegExp]>([
    [['enqueue', 'a', '{not json'], /JSON: not valid JSON.*put the JSON in a file and pass @FILE/],
    [['enqueue', 'a', 'Ada'], /JSON: not valid JSON.*'"Ada"'/],
    [['enqueue', 'a', '{"sum":[0.1234567890123456789]}'], /JSON: sum\[0\]: 0\.1234567890123456789 has more digits/],
    [['enqueue', 'a', '{}', '--metadata', '{"a":1e-400}'], /--metadata: a: 1e-400 is out of range/],
    [['enqueue', 'a', '{"to":{"id":1,"id":2}}'], /JSON: to\.id: the key appears twice/],
    [['signal', 'ID', 'paid', '9007199254740993.0'], /9007199254740993\.0 has more digits/],
    [['enqueue', 'a', '"Jos\ufffd"'], /contains invalid characters/],
    [['enqueue', 'a', '1', '--key', 'Jos\ufffd'], /contains invalid characters/],
    [['replay', 'ID', '--input', '"Jos\ufffd"'], /contains invalid characters/],
    [['signal', 'ID', 'bezahlt\ufffd'], /contains invalid characters/],
    [['enqueue', 'a', '@missing.json'], /missing\.json: the file cannot be read/],
    [['enqueue', 'a', '1', '--input', '2'], /either as an argument or with --input/],
    [['enqueue', 'a', PRINTED], /input\.url: contains \*\*\*/],
    [['enqueue', 'a', '{"__proto__":1}'], /__proto__.*INVALID_PAYLOAD/],
    [['enqueue', '', '{}'], /type: .*INVALID_NAME/],
    [['jobs', '--state', 'lost'], /state: expected one of .*INVALID_STATE/],
    [['jobs', '--limit', '501'], /limit: expected a whole number from 1 to 500/],
    [['jobs', '--cursor', 'x'], /cursor: /],
    [['jobs', '--queue', 'ä'], /queue: .*INVALID_NAME/],
    [['job', 'nonsense'], /no job has the id "nonsense" in the namespace default \(store: memory:\) \(JOB_NOT_FOUND\)/],
    [['explain', 'default/01JDY5ABCDEFGHJKMNPQRSTVWX'], /JOB_NOT_FOUND/],
    [['logs', 'default/01JDY5ABCDEFGHJKMNPQRSTVWX'], /JOB_NOT_FOUND/],
    [['cancel', 'x\u001b[31m'], /JOB_NOT_FOUND/],
    [['replay', 'x'], /JOB_NOT_FOUND/],
    [['retry', 'x'], /JOB_NOT_FOUND/],
    [['pause', 'a b'], /queue: .*INVALID_NAME/],
    [['demo', './missing'], /\.\/missing: no such folder/],
  ])('%j', (args, message) => expectRejection([...args, ...MEMORY], message))

  it('rejects the path of a file as an input, and suggests @', () =>
    expectRejection(['enqueue', 'a', at('empty.mjs'), ...MEMORY], /not valid JSON; use @.*empty\.mjs to read the file/))

  it.each([
    ['users.jsonl', '{"id":1}\n{"id":2}\n', /not valid JSON.*use --jsonl/],
    ['users.csv', 'name,email\nAda,ada@example.org\n', /convert CSV or another format to JSON.*'"name,email"'/],
  ])('says how to enqueue %s', (name, content, message) => {
    writeFileSync(at(name), content)
    return expectRejection(['enqueue', 'a', `@${at(name)}`, ...MEMORY], message)
  })

  it('rejects a file as the folder of the demo', () =>
    expectRejection(['demo', at('fine.mjs'), ...MEMORY], /expected a folder/))

  it('rejects an input over the size limit from standard input', async () => {
    const input = JSON.stringify('x'.repeat(2 ** 24))
    const run = await runCli(['enqueue', 'a', '-', ...MEMORY], { input })
    expectOneLine(run, /input: \d+ bytes encoded; the limit is 16777216.*PAYLOAD_TOO_LARGE/)
  })
})

describe('bad stores', () => {
  it.each<[string, RegExp]>([
    ['mysql://root:s3cret@host/db', /unknown scheme 'mysql:'/],
    ['jobs.db', /url: missing scheme/],
    ['sqlite3:x.db', /unknown scheme 'sqlite3:'/],
    ['sqlite:x.db?bogus=1', /'bogus'; valid options: mode(?!;)/],
    ['sqlite:', /needs a path/],
    ['sqlite:x.db?mode=append', /mode must be one of/],
  ])('%s', (url, message) => expectRejection(['jobs', '--url', url], message))

  it.each<[string, RegExp]>([
    ['not-a-database.db', /is not a SQLite database/],
    ['readonly.db', /STORE_READONLY/],
    ['unreadable.db', /STORE_READONLY/],
    ['folder', /is a folder/],
    ['missing/jobs.db', /folder .* is missing/],
    ['typo.db', /typo\.db does not exist/],
  ])('sqlite:%s', async (name, message) => {
    await expectRejection(['stats', '--url', `sqlite:${at(name)}`], message)
    await expectRejection(['stats', '--url', `SQLITE:${at(name)}`], message)
  })

  it('never prints the password of a URL', async () => {
    const { stderr } = await runInProcess(['jobs'], { HOLDFAST_URL: 'mysql://root:s3cret@host/db' })
    expect(stderr).not.toContain('s3cret')
  })

  it('doctor gives advice for a file that is not a database', async () => {
    const url = `sqlite:${at('not-a-database.db')}`
    const { code, stdout, stderr } = await runInProcess(['doctor', '--url', url])
    expect({ code, stderr }).toEqual({ code: 1, stderr: '' })
    expect(stdout).toMatch(/wrong +store opens +.*is not a SQLite database/)
    expect(stdout).toMatch(/→ check the path/)
  })
})

describe('bad handler modules', () => {
  it.each<[string, RegExp]>([
    ['missing.mjs', /missing\.mjs: the module does not exist/],
    ['folder', /expected a file/],
    ['no-default.mjs', /expected `export default`/],
    ['empty.mjs', /handlers: expected at least one handler/],
    ['two.mjs', /two handlers for the job type 'a'.*DUPLICATE_HANDLER/],
    ['broken.mjs', /the module failed to load/],
    ['throws.mjs', /the module failed to load: on load second line/],
  ])('%s', (module, message) => expectRejection(['work', at(module), ...MEMORY], message))

  it.each<[string[], RegExp]>([
    [['--concurrency', '0'], /concurrency: expected a whole number/],
    [['--lease', '1ms'], /lease: expected at least/],
    [['--queues', 'a, b c'], /queues\[1\]: /],
  ])('work %j', (flags, message) => expectRejection(['work', at('fine.mjs'), ...MEMORY, ...flags], message))
})
