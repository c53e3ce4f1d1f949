/** Tests the bytes between the store thread and the store's process. */
import { expect, test } from 'vitest'
import { decode, encode, readFrames, toFrames } from '#dist/src/backends/sqlite/connection/frames.js'

test('reads the same frames wherever the stream is split', () => {
  const [first, empty, last] = [Buffer.from('first'), Buffer.alloc(0), Buffer.from('the last body')]
  const stream = Buffer.concat([toFrames([first], false), toFrames([empty, last], true)])
  for (let size = 1; size <= stream.length; size += 1) {
    const frames: unknown[] = []
    const read = readFrames((body, endsTurn) => frames.push([String(body), endsTurn]))
    for (let offset = 0; offset < stream.length; offset += size) read(stream.subarray(offset, offset + size))
    expect(frames).toEqual([
      ['first', false],
      ['', false],
      ['the last body', true],
    ])
  }
})

test('gives each binary value its own memory, so that a payload does not retain or expose its batch', () => {
  const payloads = decode<Uint8Array[]>(encode([new Uint8Array([1, 2]), new Uint8Array([3])]))
  expect(payloads.map(({ buffer }) => [...new Uint8Array(buffer)])).toEqual([[1, 2], [3]])
})
