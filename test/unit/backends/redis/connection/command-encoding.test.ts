/** Tests that text, numbers and bytes reach Redis unchanged, and that arguments never appear in errors. */
import { inspect } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { commandOf } from '#dist/src/backends/redis/connection/command.js'
import { rejection } from '../../../../support/event.ts'
import { open, scriptOf } from '../../../../support/redis/opening.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'

let server: RedisServer

beforeAll(async () => {
  server = await RedisServer.start()
})

afterAll(() => server.stop())

const ALL = scriptOf('return ARGV', false)
const TEXTS = ['', 'plain', 'line\r\nbreak\r\n$3\r\n', 'nul\0', 'grüße 你好 🦊', '\ud800', 'x'.repeat(100_000)]
const NUMBERS = [0, -1, 2 ** 53, 0.5, 1e21]

test('encodes a command as an array of bulk strings', () => {
  expect(commandOf('SET', ['k', 'ü', 1]).toWritable({})).toBe('*4\r\n$3\r\nSET\r\n$1\r\nk\r\n$2\r\nü\r\n$1\r\n1\r\n')
  expect(commandOf('INFO', []).toWritable({})).toBe('*1\r\n$4\r\nINFO\r\n')
})

test('sends text and numbers unchanged', async () => {
  const store = await open(server.url)
  const reply = await store.run(ALL, ['k'], [...TEXTS, ...NUMBERS])
  // A lone surrogate has no UTF-8 encoding, so it becomes the replacement character.
  const expected = [...TEXTS.map((text) => text.toWellFormed()), ...NUMBERS.map(String)]
  expect((reply as Buffer[]).map(String)).toEqual(expected)
})

test('sends bytes unchanged alongside text', async () => {
  const store = await open(server.url)
  const all = Uint8Array.from({ length: 256 }, (_, byte) => byte)
  const args = [all, Buffer.from(all), all.subarray(10, 20), new Uint8Array(0), 'ü', 7]
  const reply = (await store.run(ALL, ['k'], args)) as Buffer[]
  expect(reply.map((item) => item.toString('hex'))).toEqual([
    Buffer.from(all).toString('hex'),
    Buffer.from(all).toString('hex'),
    Buffer.from(all.subarray(10, 20)).toString('hex'),
    '',
    Buffer.from('ü').toString('hex'),
    Buffer.from('7').toString('hex'),
  ])
})

test('returns every reply type unchanged', async () => {
  const store = await open(server.url)
  const kinds = scriptOf("return {1, 'text', false, redis.status_reply('OK'), {2, {}}}", false)
  expect(await store.run(kinds, ['k'], [])).toEqual([1, Buffer.from('text'), null, Buffer.from('OK'), [2, []]])
})

test('includes no command argument in an error', async () => {
  const store = await open(server.url)
  for (const secret of ['canary', Buffer.from('canary')]) {
    const error = await rejection(store.run(scriptOf('return nil .. KEYS[1]'), ['k'], [secret]))
    expect(inspect(error, { depth: 10, showHidden: true })).not.toMatch(/canary|63 61 6e 61/)
  }
})
