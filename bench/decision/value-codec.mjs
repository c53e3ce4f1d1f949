// Compares the cost of encoding and decoding values in this build (A) and another (B), alternating in one process.
// Reports the lower quartile, because noise only adds time.
// Needs both builds: `node bench/decision/value-codec.mjs OTHER/dist [ROUNDS]`.
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

const [other, rounds = '40'] = process.argv.slice(2)
if (other === undefined) throw new Error('pass the dist folder of the build to compare with')
const codecOf = (dist) => import(new URL('src/backends/codec.js', `${pathToFileURL(resolve(dist)).href}/`))
const builds = [await codecOf(new URL('../../dist', import.meta.url).pathname), await codecOf(other)]
const LIMIT = 2 ** 24
const at = new Date(1_789_789_789_789)
const CASES = {
  '1 MB of bytes': [{ image: new Uint8Array(1_000_000).map((_, index) => index * 7) }, 20],
  '10,000 numbers and a Date': [{ at, scores: Array.from({ length: 10_000 }, (_, index) => Math.sin(index)) }, 10],
  'small object with a Date': [
    { id: 'user-17', name: 'Ada Lovelace', at, visits: 3, tags: ['a', 'b'], isNew: true },
    5_000,
  ],
  '1,000 Dates': [Array.from({ length: 1_000 }, (_, index) => new Date(index)), 20],
}
const quartile = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 4)]

/** Returns the mean time per call in microseconds. */
function timed(times, call) {
  const startedAt = performance.now()
  for (let index = 0; index < times; index += 1) call()
  return ((performance.now() - startedAt) * 1_000) / times
}

for (const [name, [value, times]] of Object.entries(CASES)) {
  const figures = builds.map(() => ({ encode: [], decode: [] }))
  for (let round = 0; round < Number(rounds); round += 1) {
    for (const [index, { encodeValue, decodeValue }] of builds.entries()) {
      const stored = encodeValue(value, 'value', LIMIT)
      figures[index].encode.push(timed(times, () => encodeValue(value, 'value', LIMIT)))
      figures[index].decode.push(timed(times, () => decodeValue(stored)))
    }
  }
  const shown = figures.map(
    ({ encode, decode }) => `encode ${quartile(encode).toFixed(1)} decode ${quartile(decode).toFixed(1)}`,
  )
  console.log(`${name}, µs: A ${shown[0]} | B ${shown[1]}`)
}
