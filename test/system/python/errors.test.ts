/** What an error in Python costs its own job, the other jobs and the loaded model. */
import { join } from 'node:path'
import { defineEntity, inThread } from 'holdfast'
import { inPython } from 'holdfast/python'
import { expect, it } from 'vitest'
import { rejection } from '../../support/event.ts'
import { job, range, TORCH, useScene } from './scene.ts'

const scene = useScene()
const batch = { size: 64 }

it('keeps the model after an exception, and replaces it after a lasting error or an exit', async () => {
  scene.write('torch.py', TORCH)
  await scene.work(`import torch
def layer(fault):
    if fault == "type": raise RuntimeError("CUDA: expected a torch.cuda.FloatTensor")
    if fault == "exit": os._exit(7)
    torch.cuda.is_broken = fault == "index"
    torch.cuda.synchronize()
def predict(model, fault): layer(fault); return os.getpid()`)
  const pid = async () => (await scene.run('')).output
  const failure = async (fault: string) => (await scene.run(fault)).failure
  const first = await pid()
  expect(await failure('type')).toMatchObject({ name: 'RuntimeError', stack: expect.stringContaining('in layer') })
  expect(await pid()).toBe(first)
  expect((await failure('index'))?.stack).toMatch(/in layer.*device-side assert/s)
  const second = await pid()
  expect(await failure('exit')).toMatchObject({ code: 'PANIC', message: expect.stringContaining('exited with code 7') })
  expect(new Set([first, second, await pid(), undefined]).size).toBe(4)
})

it('fails one bad input alone, wherever it is noticed', async () => {
  await scene.work(
    `def prepare(model, input):
    if input == "prepare": raise ValueError("corrupt")
    return input
def predict(model, inputs):
    note(os.getpid())
    if "predict" in inputs: inputs.clear(); raise ValueError("too long")
    return [object() if input == "output" else input for input in inputs if input != "dropped"]`,
    { batch },
  )
  for (const bad of ['prepare', 'predict', 'dropped', 'output']) {
    const outcomes = await scene.runAll(range(64).map((n) => (n === 40 ? bad : n)))
    expect(outcomes.map(({ output }) => output)).toEqual(range(64).map((n) => (n === 40 ? undefined : n)))
  }
  expect(new Set(scene.notes()).size).toBe(1)
})

it('finds three bad inputs, and bounds the calls for a batch of bad inputs', async () => {
  await scene.work(
    `class Bad(Exception): permanent = True
def predict(model, inputs):
    note(len(inputs))
    if min(inputs) < 0: raise Bad("negative")
    return inputs`,
    { batch: { ...batch, maxWait: '1h' } },
  )
  const some = await scene.runAll(range(64).map((n) => (n % 21 === 1 ? -1 : n)))
  expect(some.flatMap(({ failure }) => failure?.name ?? [])).toEqual(['Bad', 'Bad', 'Bad'])
  const earlierCalls = scene.notes().length
  const all = await scene.runAll(Array(64).fill(-1))
  const calls = scene.notes().slice(earlierCalls)
  expect(calls).toHaveLength(37)
  // An undecided job may be a good one, so another input's error is not permanent for it.
  const aloneCount = calls.filter((size) => size === '1').length
  expect(all.filter(({ failure }) => failure?.code === 'BATCH_FAILED')).toHaveLength(64 - aloneCount)
})

it('keeps the results that a batch had before its device broke', async () => {
  scene.write('torch.py', TORCH)
  await scene.work(
    `import torch
def predict(model, inputs):
    if len(inputs) == 4: raise MemoryError()
    torch.cuda.is_broken = 3 in inputs
    torch.cuda.synchronize()
    return inputs`,
    { batch: { size: 4, maxWait: '1h' } },
  )
  expect((await scene.runAll(range(4))).map(({ output }) => output)).toEqual([0, 1, undefined, undefined])
})

it.each([
  ['def load(): raise OSError("no weights")\ndef predict(model, input): pass', /OSError: no weights.*in load/s],
  ['', /model\.py: Python exited: the file must define the function predict\(model, input\)$/],
  ['del load', /the file must define the function load\(\)$/],
])('rejects the worker for the model %j', async (code, message) => {
  const error = await rejection(scene.work(code))
  expect(error).toMatchObject({ code: 'HANDLER_MODULE_INVALID', message: expect.stringMatching(message) })
})

it('names a missing interpreter or file', async () => {
  const messageOf = async (handler: ReturnType<typeof inThread>) =>
    (await rejection(scene.hf.worker({ resources: { gpu: ['0'] }, handlers: [handler] }))).message
  const [file, absent] = [scene.model(''), join(scene.folder, 'absent.py')]
  expect(await messageOf(scene.handler(file, { python: absent }))).toContain(`cannot run '${absent}' (ENOENT)`)
  expect(await messageOf(scene.handler(absent))).toBe(`handler module ${absent}: the file does not exist`)
  expect(await messageOf(inThread(job, file, { isolation: 'process' }))).toContain('use inPython()')
})

it('rejects invalid arguments by name', () => {
  const file = scene.model('')
  const entity = defineEntity('cart', { initial: () => 0 })
  expect(() => inPython(job, `${file}c`)).toThrow(`inPython('predict').file: expected a file that ends in .py`)
  expect(() => inPython(job, file, { python: '' })).toThrow(`inPython('predict').python`)
  expect(() => inPython(entity as never, file)).toThrow('inPython(job)')
  for (const name of ['overlap', 'isolation']) expect(() => inPython(job, file, { [name]: 2 })).toThrow(name)
  expect(() => inThread(job, file, { overlap: 2 } as never)).toThrow('overlap')
})
