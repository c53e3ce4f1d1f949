/** Needs NumPy, so only `npm run test:python` runs it. */
import { expect, it } from 'vitest'
import { range, useScene } from './scene.ts'

const scene = useScene()

it('returns NumPy values exactly, or names the one that cannot travel', async () => {
  await scene.work(`import numpy as np
def predict(model, kind):
    if kind: return {"value": np.zeros(1, kind)}
    grid = np.arange(6, dtype="f4").reshape(2, 3)
    return {
        "rows": grid, "column": grid[:, 1], "half": grid[0].astype("f2"), "swapped": grid[0].astype(">f4"),
        "ids": np.array([2**60]), "id": np.int64(2**60), "score": grid[1, 0], "mask": grid[0] > 0,
        "labels": np.array(["cat"]), "masked": np.ma.array([1, 2], mask=[0, 1]),
    }`)
  const first = Float32Array.of(0, 1, 2)
  expect((await scene.run('')).output).toEqual({
    ...{ rows: [first, Float32Array.of(3, 4, 5)], column: Float32Array.of(1, 4), half: first, swapped: first },
    ...{ ids: BigInt64Array.of(2n ** 60n), id: 2n ** 60n, score: 3, mask: [false, true, true] },
    ...{ labels: ['cat'], masked: [1, null] },
  })
  for (const kind of ['complex64', 'datetime64[ns]'])
    expect((await scene.run(kind)).failure?.message).toContain(`output.value: Node cannot receive the type ${kind}`)
})

it('gives each job its row of a matrix that the model reuses', async () => {
  await scene.work(
    `import numpy as np
def load(): return np.zeros((4, 2), "f4")
def predict(matrix, inputs):
    matrix[: len(inputs)] = np.array(inputs)[:, None]
    return matrix[: len(inputs)]`,
    { batch: { size: 4 } },
  )
  const outcomes = await scene.runAll(range(40))
  expect(outcomes.map(({ output }) => output)).toEqual(range(40).map((n) => Float32Array.of(n, n)))
})
