/** What travels between Node and Python. */
import { expect, it } from 'vitest'
import { useScene } from './scene.ts'

const scene = useScene()

it('returns bytes, vectors and numbers unchanged, at any depth', async () => {
  await scene.work(`def predict(model, input):
    return [input, type(input["photo"]).__name__, input["deep"][0]["vector"][0], input["big"] == 2**70, input["wide"] == 2**60]`)
  const input = {
    photo: Buffer.of(0, 255, 10),
    empty: Buffer.alloc(0),
    text: 'é\n😀',
    none: null,
    big: 2n ** 70n,
    wide: 2 ** 60,
    numbers: [1, 0.1, Number.NaN, Number.NEGATIVE_INFINITY],
    floats: [0.1, 1e-300, Number.POSITIVE_INFINITY],
    deep: [
      { vector: Float32Array.of(1.5, Number.NaN, -0), ids: BigInt64Array.of(2n ** 60n + 1n) },
      { doubles: Float64Array.of(0.1), view: Int16Array.of(1, -2, 3).subarray(1) },
    ],
  }
  expect((await scene.run(input)).output).toEqual([input, 'bytes', 1.5, true, true])
})

it('returns bytes that do not fit in a pipe at once', async () => {
  await scene.work('def predict(model, photo): return photo')
  const photo = Buffer.from(Uint8Array.from({ length: 300_001 }, (_, index) => index % 251))
  expect(photo.equals((await scene.run(photo)).output as Buffer)).toBe(true)
})

it('fails only the job whose value cannot travel, and names the path', async () => {
  await scene.work(
    `OUTPUTS = {"set": {"tags": [{1}]}, "key": {"scores": {1: 2}}, "fine": 1}
def predict(model, inputs): return [OUTPUTS[input] for input in inputs]`,
    { batch: { size: 8 } },
  )
  const outcomes = await scene.runAll([{ list: [new Map()] }, { at: new Date(0) }, 'set', 'key', 'fine'])
  expect(outcomes.map(({ failure, output }) => failure?.message.split('. ')[0] ?? output)).toEqual([
    'input.list[0]: Python cannot receive the type Map',
    'input.at: Python cannot receive the type Date',
    'output.tags[0]: Node cannot receive the type set',
    'output.scores: the key 1 is not a str',
    1,
  ])
  expect(outcomes.slice(0, 4).map(({ failure }) => failure?.permanent)).toEqual([true, true, true, true])
})
