/** The life of a Python process and of its helpers, and the kinds of job that it serves. */
import { spawn } from 'node:child_process'
import { defineJob, handle, inThread, retry } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { rejection } from '../../support/event.ts'
import { installExamples } from '../../support/examples.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { areGone } from '../../support/process-tree.ts'
import { job, range, useScene } from './scene.ts'

const scene = useScene()

const WITH_HELPERS = `import subprocess
def load():
    helpers = [subprocess.Popen(["sleep", "600"], start_new_session=is_apart) for is_apart in (False, True)]
    note(" ".join(str(pid) for pid in [os.getpid(), *(helper.pid for helper in helpers)]))
def predict(model, input):
    note("begin")
    time.sleep(600)`

async function expectFirstModelGone(): Promise<void> {
  const pids = scene.notes()[0]?.split(' ').map(Number) ?? []
  expect(pids).toHaveLength(3)
  await expectEventually(() => areGone(pids)).toBe(true)
}

it('ends Python and its helpers after a timeout', async () => {
  const hurried = defineJob('hurried', { timeout: 100, retry: retry.none() })
  const handlers = [scene.handler(scene.model(WITH_HELPERS), {}, hurried)]
  await scene.hf.worker({ resources: { gpu: ['0'] }, handlers, killGrace: 50 })
  expect((await scene.run(null, hurried)).failure?.code).toBe('TIMEOUT')
  await expectFirstModelGone()
})

it('ends Python and its helpers when the worker stops', async () => {
  await (await scene.work(WITH_HELPERS)).stop()
  await expectFirstModelGone()
})

it('ends Python and its helpers after the idleTimeout', async () => {
  await scene.work(WITH_HELPERS, { idleTimeout: 10 })
  await expectFirstModelGone()
})

it('ends Python and its helpers when the worker is killed', async () => {
  installExamples(scene.folder)
  const main = scene.write(
    'main.mjs',
    `import { connect, defineJob } from 'holdfast'
    import { inPython } from 'holdfast/python'
    const [hf, job] = [await connect('memory:'), defineJob('predict')]
    await hf.worker({ handlers: [inPython(job, process.argv[2], { python: process.argv[3], concurrency: 1 })] })
    await hf.enqueue(job, null)`,
  )
  const worker = spawn(process.execPath, [main, scene.model(WITH_HELPERS), scene.python], { stdio: 'ignore' })
  onTestFinished(() => void worker.kill('SIGKILL'))
  await scene.noted('begin')
  worker.kill('SIGKILL')
  await expectFirstModelGone()
})

it('gives a device to the next model only after Python has exited', async () => {
  // The kernel releases the lock with the files of the process, as it does a GPU, and after its memory.
  const file = scene.model(`import fcntl
def load():
    device = open(NOTES + ".lock", "w")
    try: fcntl.flock(device, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError: note("the device is in use"); raise
    return device, b"x" * (100 << 20)
def predict(model, seconds): time.sleep(seconds); return os.environ["MODEL"]`)
  const hurried = defineJob('hurried', { timeout: 100, retry: retry.none() })
  const handlers = [job, hurried].map((each) =>
    scene.handler(file, { load: 'onDemand', env: { MODEL: each.type } }, each),
  )
  await scene.hf.worker({ resources: { gpu: ['0'] }, handlers, killGrace: 50 })
  expect((await scene.run(0)).output).toBe('predict')
  expect((await scene.run(600, hurried)).failure?.code).toBe('TIMEOUT')
  expect([(await scene.run(0)).output, scene.notes()]).toEqual(['predict', []])
})

it('leaves mapped files out of maxMemoryMb, and still stops an allocation', async () => {
  const code = `import mmap
def load():
    # Node's program file is on a disk. A temporary folder may be in memory, and would then count.
    with open(os.environ["WEIGHTS"], "rb") as file:
        maps = [mmap.mmap(file.fileno(), 0, prot=mmap.PROT_READ) for _ in range(4)]
    for mapped in maps: sum(mapped[at] for at in range(0, len(mapped), 4096))
    return maps
def predict(maps, mb):
    kept = b"x" * (mb << 20)
    if kept: time.sleep(600)
    return os.getpid()`
  await scene.work(code, { maxMemoryMb: 64, env: { WEIGHTS: process.execPath } })
  const first = await scene.run(0)
  expect([first.failure, (await scene.run(0)).output]).toEqual([null, first.output])
  expect((await scene.run(100)).failure?.code).toBe('OUT_OF_MEMORY')
})

it('leaves the mapped files of the Node process itself out of maxMemoryMb', async () => {
  // Node has more than 32 MiB resident, most of it in its program file.
  const module = scene.write('handler.mjs', 'export default () => process.memoryUsage.rss() / 2 ** 20')
  await scene.hf.worker({
    concurrency: 1,
    handlers: [inThread(job, module, { isolation: 'process', maxMemoryMb: 44 })],
  })
  expect((await scene.run(null)).output).toBeGreaterThan(44)
})

it('serves a sequence, a topic and a sub-job, and rejects batches in a topic', async () => {
  const file = scene.model('def predict(model, input): note(input); return input * 2')
  const inTopic = defineJob<unknown, unknown>('frame', { topic: 'frames', key: () => 'camera' })
  const parent = defineJob<number, unknown>('parent')
  const resources = { gpu: ['0'] }
  const handlers = [
    ...[job, inTopic].map((each) => scene.handler(file, {}, each)),
    handle(parent, (input, ctx) => ctx.invoke('double', job, input)),
  ]
  await scene.hf.worker({ resources, handlers })
  expect(await (await scene.hf.enqueue(parent, 21)).result()).toBe(42)
  for (const [each, options] of [
    [job, { sequence: 'user' }],
    [inTopic, {}],
  ] as const) {
    const jobs = await scene.hf.enqueueMany(range(6).map((input) => ({ job: each, input, options })))
    await Promise.all(jobs.map((one) => one.result()))
    expect(scene.notes().slice(-6)).toEqual(range(6).map(String))
  }
  const batched = scene.handler(file, { batch: { size: 2 } }, inTopic)
  expect((await rejection(scene.hf.worker({ resources, handlers: [batched] }))).code).toBe('UNSUPPORTED')
})
