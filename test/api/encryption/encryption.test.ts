/** Tests `encryption()` and the `codec` option without a server: keys, tampering and faulty codecs. */
import { createSecretKey, generateKeyPairSync } from 'node:crypto'
import { inspect } from 'node:util'
import { deflateSync, inflateSync } from 'node:zlib'
import { type Codec, connect, handle, inThread } from 'holdfast'
import { type EncryptionOptions, encryption } from 'holdfast/encryption'
import { describe, expect, it } from 'vitest'
import { rejection } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { echo, keyed, MODULE } from '../../support/suites/codec/workload.ts'

const KEY = Buffer.from(Array.from({ length: 32 }, (_, index) => 255 - index))
const [HEX, BASE64] = [KEY.toString('hex'), KEY.toString('base64')]
const PLAIN = Buffer.from('a secret')
const codec = encryption({ current: 'k1', keys: { k1: KEY, k2: KEY } })

describe('encryption', () => {
  it('accepts a key in every form', () => {
    const stored = codec.encode(PLAIN)
    for (const k1 of [new Uint8Array(KEY), createSecretKey(KEY), HEX, `${BASE64}\n`, KEY.toString('base64url')])
      expect(encryption({ current: 'k1', keys: { k1 } }).decode(stored)).toEqual(PLAIN)
  })

  it('decrypts a value in the stored format', () => {
    expect(
      codec.decode(
        Buffer.from('01026b31b2e634a434f4a29fe0626d02f9b6f54f0153b9546a2c48db185b605e65c057ee75a0ceca', 'hex'),
      ),
    ).toEqual(PLAIN)
  })

  it('uses a new nonce for each value', () => {
    expect(codec.encode(PLAIN)).not.toEqual(codec.encode(PLAIN))
  })

  it('detects every flipped bit, every truncation and a changed key id', () => {
    const stored = Buffer.from(codec.encode(PLAIN))
    for (let bit = 0; bit < 8 * stored.length; bit += 1)
      expect(() =>
        codec.decode(stored.map((byte, index) => (index === bit >> 3 ? byte ^ (1 << (bit % 8)) : byte))),
      ).toThrow()
    for (let length = 0; length < stored.length; length += 1)
      expect(() => codec.decode(stored.subarray(0, length))).toThrow()
    stored.write('k2', 2)
    expect(() => codec.decode(stored)).toThrow('authentication failed')
  })

  it('names a missing key', () => {
    expect(() => encryption({ current: 'k2', keys: { k2: KEY } }).decode(codec.encode(PLAIN))).toThrow(
      "'k1' is missing",
    )
  })

  it.each<[string, unknown]>([
    ['options', HEX],
    ['options', { key: HEX }],
    ['keys', { current: 'k1', keys: HEX }],
    ['keys', { current: 'k1', keys: {} }],
    ['keys', { current: 'k1', keys: { [HEX]: 'k1' } }],
    ['current', { current: HEX, keys: { k1: KEY } }],
    ['current', { current: 'toString', keys: { k1: KEY } }],
    ['keys.k1', { current: 'k1', keys: { k1: undefined } }],
    ['keys.k1', { current: 'k1', keys: { k1: `${HEX}00` } }],
    ['keys.k1', { current: 'k1', keys: { k1: KEY.subarray(16) } }],
    ['keys.k1', { current: 'k1', keys: { k1: generateKeyPairSync('ed25519').privateKey } }],
  ])('rejects an invalid %s without showing a key (%#)', async (field, options) => {
    const error = await rejection(() => encryption(options as EncryptionOptions))
    expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', details: { field } })
    expect(inspect(error)).not.toContain(HEX.slice(0, 8))
  })
})

describe('the codec option', () => {
  it('rejects a key in place of a codec without showing it', async () => {
    const error = await rejection(connect('memory:', { codec: HEX as never }))
    expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', details: { field: 'codec' } })
    expect(inspect(error)).not.toContain(HEX.slice(0, 8))
  })

  it('passes plain values to a handler in a process', async () => {
    const hf = await connect('memory:', keyed(1))
    const job = await hf.enqueue(echo, { url: null, text: 'secret' })
    await hf.runUntilEmpty({ handlers: [inThread(echo, MODULE, { isolation: 'process' })], concurrency: 1 })
    expect(await job.result()).toEqual(['secret', 'secret'])
    await hf.close()
  })

  it('accepts a codec of the application', async () => {
    const hf = await connect('memory:', { codec: { encode: deflateSync, decode: inflateSync } })
    const job = await hf.enqueue(echo, 'é😀\ud800')
    await hf.runUntilEmpty({ handlers: [handle(echo, (input) => input)] })
    expect(await job.result()).toBe('é😀\ud800')
    await hf.close()
  })

  it.each([
    ['throws', () => JSON.parse('')],
    ['is asynchronous', async (bytes: Uint8Array) => bytes],
  ])('stores nothing if encode %s', async (_, encode) => {
    const hf = await connect('memory:', { codec: { ...codec, encode } as Codec, logger: silent })
    expect(await rejection(hf.enqueue(echo, 1))).toMatchObject({ code: 'INVALID_PAYLOAD', details: { field: 'codec' } })
    expect((await hf.list()).jobs).toEqual([])
    await hf.close()
  })
})
