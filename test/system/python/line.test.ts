/** When jobs wait in line in a Python process, and what that wait costs them. */
import { defineJob, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventsOf } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { TORCH, useScene } from './scene.ts'

/** Last attempts form no line. */
const job = defineJob<unknown, unknown>('predict', { retry: retry.onCrash(2) })
const scene = useScene(job)

describe.each([
  ['single jobs', {}, 'def predict(model, input): return work(input)'],
  ['batches', { batch: { size: 1 } }, 'def predict(model, inputs): return [work(inputs[0])]'],
])('%s', (_, options, predict) => {
  /** The job `first` has its turn until the job `second` is in line behind it. */
  const IN_LINE = `${predict}
def prepare(model, input):
    note(f"prepare {input}")
    if input == "first": wait_for("prepare second")
    return input`

  it('prepares the next job while predict runs, and never runs predict twice at once', async () => {
    await scene.work(
      `${predict}
def prepare(model, input):
    note(f"prepare {input}")
    if input == "first": wait_for("prepare second")
    if input == "second": wait_for("begin first"); note("prepared second")
    return input
def work(input):
    note(f"begin {input}")
    if input == "first": wait_for("prepared second")
    note(f"end {input}")`,
      options,
    )
    await scene.run('quick')
    await scene.runAll(['first', 'second'])
    expect(scene.notes().slice(-5)).toEqual([
      'begin first',
      'prepared second',
      'end first',
      'begin second',
      'end second',
    ])
  })

  it.each([
    ['breaks the device', 'torch.cuda.is_broken = True; torch.cuda.synchronize()'],
    ['crashes Python', 'os.kill(os.getpid(), 9)'],
  ])('charges no attempt to the jobs in line behind a job that %s', async (_name, fault) => {
    scene.write('torch.py', TORCH)
    await scene.work(
      `import torch\n${IN_LINE}\ndef work(input):\n    if input == "first": ${fault}\n    return input`,
      options,
    )
    await scene.run('quick')
    const [first, ...others] = await scene.runAll(['first', 'second', 'third'])
    expect(first?.failure).not.toBeNull()
    expect(others).toMatchObject(['second', 'third'].map((output) => ({ output, attempts: 1, failure: null })))
  })

  it('does not count the time in line towards a timeout', async () => {
    const hurried = defineJob('hurried', { timeout: '2s', progressTimeout: '2s', retry: retry.onCrash(2) })
    const work = 'def work(input):\n    if input == "first": note("begin"); time.sleep(3)\n    return input'
    await scene.work(`${IN_LINE}\n${work}`, options, [job, hurried])
    await scene.run('quick')
    const first = scene.run('first')
    await scene.noted('prepare first')
    expect(await scene.run('second', hurried)).toMatchObject({ output: 'second', attempts: 1 })
    await first
  })

  it('leaves a job to another worker if the last predict was slow', async () => {
    const code = `${predict}
def work(input):
    note(f"begin {input}")
    if input == "slow": time.sleep(1.05)
    if input == "first": wait_for("begin second")
    return os.getpid()`
    await scene.work(code, options)
    await scene.runAll(['quick', 'slow'])
    const outcomes = scene.runAll(['first', 'second'])
    await scene.noted('begin first')
    await scene.work(code, options)
    expect(new Set((await outcomes).map(({ output }) => output)).size).toBe(2)
  })

  it('leaves jobs with one attempt in the store, where a crash of the worker cannot dead-letter them', async () => {
    const once = defineJob('once', { retry: retry.none() })
    const code = `${predict}
def work(input):
    note(f"begin {input}")
    if input == "first": wait_for("begin second")
    return os.getpid()`
    await scene.work(code, options, [once])
    await scene.run('quick', once)
    const outcomes = scene.runAll(['first', 'second'], once)
    await scene.noted('begin first')
    await scene.work(code, options, [once])
    expect(new Set((await outcomes).map(({ output }) => output)).size).toBe(2)
  })

  it('uses a free device instead of the line', async () => {
    const file = scene.model(`${predict}
def work(input):
    note(f"begin {input}")
    if input == "first": wait_for("begin second")
    return os.environ["CUDA_VISIBLE_DEVICES"]`)
    const handlers = [scene.handler(file, { ...options, load: 'onDemand' })]
    await scene.hf.worker({ resources: { gpu: ['0', '1'] }, handlers })
    await scene.run('quick')
    expect((await scene.runAll(['first', 'second'])).map(({ output }) => output).sort()).toEqual(['0', '1'])
  })
})

it('charges no attempt to a job in line behind a job that is killed after its timeout', async () => {
  const hurried = defineJob('hurried', { timeout: '2s', retry: retry.onCrash(2) })
  const file = scene.model(`def prepare(model, input):
    note(f"prepare {input}")
    if input == "stuck": wait_for("never")
    return input
def predict(model, input): return input`)
  const handlers = [job, hurried].map((each) => scene.handler(file, {}, each))
  await scene.hf.worker({ resources: { gpu: ['0'] }, handlers, killGrace: 50 })
  await scene.run('quick')
  const stuck = scene.run('stuck', hurried)
  await scene.noted('prepare stuck')
  expect(await scene.run('second')).toMatchObject({ output: 'second', attempts: 1 })
  expect((await stuck).failure?.code).toBe('TIMEOUT')
})

it('leaves a job to another worker if the running predict has become slow', async () => {
  const code = `def predict(model, input):
    note(f"begin {input}")
    if input == "first":
        yield "begun"
        wait_for("seen")
        time.sleep(1.1)
        yield "slow"
        wait_for("begin second")
    return os.getpid()`
  const worker = await scene.work(code)
  await scene.run('quick')
  const progress = eventsOf(worker, 'progress')
  const first = scene.run('first')
  await expectEventually(() => progress).toHaveLength(1)
  scene.note('seen')
  await expectEventually(() => progress).toHaveLength(2)
  const second = scene.run('second')
  await scene.work(code)
  expect((await second).output).not.toBe((await first).output)
})

it('cancels a job in line without disturbing the running one', async () => {
  await scene.work(`def prepare(model, input):
    note(f"prepare {input}")
    if input == "first": wait_for("go")
    return input
def predict(model, input): note(f"predict {input}"); return os.getpid()`)
  const { output } = await scene.run('quick')
  const first = scene.run('first')
  await scene.noted('prepare first')
  const second = await scene.hf.enqueue(job, 'second')
  await scene.noted('prepare second')
  await scene.hf.cancel(second.id)
  await expect(second.result()).rejects.toThrow()
  scene.note('go')
  expect([(await first).output, (await scene.run('last')).output]).toEqual([output, output])
  expect(scene.notes()).not.toContain('predict second')
})
