/** What `load`, `prepare` and `predict` can do while they run. */
import { defineJob } from 'holdfast'
import { expect, it } from 'vitest'
import { eventsOf, nextEvent } from '../../support/event.ts'
import { job, useScene } from './scene.ts'

const scene = useScene()

it('has progress, logs, permanent errors and a cancellation that keeps the model', async () => {
  const retried = defineJob<unknown, unknown>('retried')
  const code = `import itertools, logging
class BadInput(Exception): permanent = True
def prepare(model, steps):
    logging.getLogger("model").warning("preparing")
    return steps
def predict(model, steps):
    if steps == "bad": raise BadInput("no")
    logging.getLogger("model").error("taking %s steps", steps)
    for step in itertools.islice(itertools.count(), steps):
        yield {"step": step}
        time.sleep(0.01)
    return [os.getpid(), os.environ["CUDA_VISIBLE_DEVICES"]]`
  const worker = await scene.work(code, {}, [job, retried])
  const progress = eventsOf(worker, 'progress')
  const first = await scene.run(1)
  expect(first.output).toEqual([expect.any(Number), '3'])
  expect(progress).toMatchObject([{ progress: { step: 0 } }])
  expect(JSON.stringify(await scene.hf.logs(first.id))).toMatch(/"warn".*preparing.*"error".*taking 1 steps/)
  expect(await scene.run('bad', retried)).toMatchObject({ attempts: 1, failure: { name: 'BadInput' } })

  const started = nextEvent(worker, 'progress')
  const endless = await scene.hf.enqueue(job, null)
  await started
  await scene.hf.cancel(endless.id)
  expect((await scene.run(0, retried)).output).toEqual(first.output)
})

it('lets helper processes call the functions of the file, and loads the model once', async () => {
  scene.write('sibling.py', 'FACTOR = 2\n')
  await scene.work(`import multiprocessing
from sibling import FACTOR
def scale(n): return n * FACTOR
def load():
    note("load")
    return multiprocessing.get_context("spawn").Pool(1)
def predict(pool, n):
    with multiprocessing.Pool(1) as other: return [pool.apply(scale, [n]), other.apply(scale, [n])]`)
  expect([(await scene.run(3)).output, scene.notes()]).toEqual([[6, 6], ['load']])
})
