/** Tests Redis services that limit their requests, or whose Lua lacks a function. */
import { defineJob, handle } from 'holdfast'
import { afterEach, expect, it, vi } from 'vitest'
import { Connection } from '#dist/src/backends/redis/connection/connection.js'
import { open, scriptOf } from '../../../support/redis/opening.ts'
import { miscounts, RedisStage } from '../../../support/redis/stage.ts'

const stage = new RedisStage()
afterEach(async () => {
  vi.restoreAllMocks()
  await stage.clear()
})

/** Returns a function that counts the words of the longest request so far, including the command. */
function watchRequests(): () => number {
  const send = vi.spyOn(Connection.prototype, 'send')
  return () => Math.max(...send.mock.calls.map(([, args]) => args.length + 1))
}

it('passes any number of arguments to a script unchanged, in requests of at most 3,999', async () => {
  const longestRequest = watchRequests()
  const store = await open((await stage.server()).url)
  const bytes = Buffer.from([0, 255, 32, 49])
  const kinds = ['', 'grüße 1 2', 0.5, bytes, { prefix: 'ü', bytes, length: 6 }]
  const expected = ['', Buffer.from('grüße 1 2').toString('hex'), '302e35', '00ff2031', 'c3bc00ff2031']
  for (const length of [3_995, 3_996, 20_000]) {
    const repeat = <T>(items: readonly T[]) => Array.from({ length }, (_, index) => items[index % items.length] as T)
    const reply = (await store.run(scriptOf('return ARGV', false), ['k'], repeat(kinds))) as Buffer[]
    expect(reply.map((item) => item.toString('hex'))).toEqual(repeat(expected))
  }
  expect(longestRequest()).toBe(3_999)
})

it('runs jobs with many logs and steps within 3,999 arguments', async () => {
  const longestRequest = watchRequests()
  const server = await stage.server()
  const hf = await stage.client(server.url)
  const task = defineJob<number>('task')
  const jobs = await hf.enqueueMany(Array.from({ length: 100 }, (_, input) => ({ job: task, input })))
  const handler = handle(task, async (_, ctx) => {
    const steps = Array.from({ length: 20 }, (_, step) => ctx.step(`step ${step}`, () => Buffer.of(step)))
    const results = await Promise.all(steps)
    for (let line = 0; line < 50; line++) ctx.log.info(`line ${line}`)
    return results.length
  })
  await hf.runUntilEmpty({ handlers: [handler], concurrency: 100 })
  for (const { id } of jobs) expect([await hf.result(id), (await hf.logs(id)).length]).toEqual([20, 50])
  expect(longestRequest()).toBeLessThanOrEqual(3_999)
  expect(await miscounts(server, 'default')).toEqual([])
})

it.each([
  ['redis', 'acl_check_cmd', 'false', 'lacks redis.acl_check_cmd'],
  ['redis', 'acl_check_cmd', "function() error('not implemented') end", 'not implemented'],
  ['string', 'gmatch', 'false', 'lacks string.gmatch'],
])('does not connect if %s.%s is %s', async (library, name, value, problem) => {
  const server = await stage.server()
  const shadow = `\nlocal ${library} = setmetatable({ ${name} = ${value} }, { __index = ${library} })\n`
  const { send } = Connection.prototype
  vi.spyOn(Connection.prototype, 'send').mockImplementation(function (this: Connection, command, args, timeoutMs) {
    const sent = command === 'EVAL' ? args.with(0, String(args[0]).replace('\n', shadow)) : args
    return send.call(this, command, sent, timeoutMs)
  })
  await expect(stage.client(server.url)).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    message: expect.stringContaining(problem),
  })
  expect(await server.command('DBSIZE')).toBe(0)
})
