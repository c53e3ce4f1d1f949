/** Tests the validation of resources, needs and the options of pools. */
import { connect, defineJob, handle, handleBatch, inThread } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { rejection } from '../../support/event.ts'
import { handlerUrl } from '../../support/thread-pool.ts'

const job = defineJob('video')
const run = (): void => {}
const module = handlerUrl('noop.mjs')

async function client() {
  const hf = await connect('memory:')
  onTestFinished(() => hf.close())
  return hf
}

it.each([
  [{ needs: { cpu: -1 } }, '.needs.cpu: expected an amount'],
  [{ needs: { cpu: '4' } }, '.needs.cpu: expected an amount'],
  [{ needs: { cpu: Number.NaN } }, '.needs.cpu: expected an amount'],
  [{ needs: { cpu: 0.0001 } }, '.needs.cpu: expected an amount from 0.001'],
  [{ needs: ['cpu'] }, '.needs: expected an object'],
  [{ needs: new Map([['cpu', 1]]) }, '.needs: expected an object'],
  [{ needs: { 'c p u': 1 } }, '.needs: expected text of 1 to 128 characters'],
  [{ concurrency: 0 }, '.concurrency: expected a whole number from 1'],
  [{ needs: { cpu: 1 }, concurency: 1 }, '.concurency: unknown option'],
])('every kind of handler rejects %o', async (options, problem) => {
  const creators = [
    () => handle(job, run, options as never),
    () => handleBatch(job, run, { size: 1, ...(options as object) }),
    () => inThread(job, module, options as never),
  ]
  for (const create of creators) expect((await rejection(create)).message).toContain(problem)
})

it('handle() ignores a third argument that is not an object', () => {
  for (const extra of [0, 'text']) expect(handle(job, run, extra as never).needs).toBeUndefined()
})

it.each([
  [
    { maxMemoryMb: 200 },
    'UNSUPPORTED',
    "maxMemoryMb: a thread has no resident memory of its own. Set isolation: 'process'",
  ],
  [{ isolation: 'process', maxMemoryMb: 1 }, 'INVALID_ARGUMENT', 'maxMemoryMb: expected a whole number from 32'],
  [{ load: 'lazy' }, 'INVALID_ARGUMENT', "load: expected 'atStartup' or 'onDemand'"],
  [{ setupTimeout: 0 }, 'INVALID_ARGUMENT', 'setupTimeout: expected 1 ms'],
  [{ env: 'TOKEN=secret' }, 'INVALID_ARGUMENT', 'env: expected an object of variables'],
  [{ env: { 'A=B': '1' } }, 'INVALID_ARGUMENT', 'is not a valid variable name'],
  [{ env: { TOKEN: 'secret\0' } }, 'INVALID_ARGUMENT', 'env.TOKEN: expected text without null bytes'],
  [{ env: { TOKEN: null } }, 'INVALID_ARGUMENT', 'env.TOKEN: expected text'],
])('inThread rejects %o', async (options, code, problem) => {
  const error = await rejection(() => inThread(job, module, options as never))
  expect([error.code, error.message]).toEqual([code, expect.stringContaining(problem)])
  expect(error.message).not.toContain('secret')
})

it('inThread rejects maxMemoryMb on Windows', async () => {
  const platform = Object.getOwnPropertyDescriptor(process, 'platform') as PropertyDescriptor
  Object.defineProperty(process, 'platform', { value: 'win32' })
  const rejected = rejection(() => inThread(job, module, { isolation: 'process', maxMemoryMb: 200 }))
  Object.defineProperty(process, 'platform', platform)
  expect(await rejected).toMatchObject({ code: 'UNSUPPORTED', details: { field: 'maxMemoryMb', platform: 'win32' } })
})

it.each([
  [undefined, { cpu: 4 }, "resources.cpu: the handler of 'video' needs 4, but the worker does not list this resource"],
  [{ cpu: 2 }, { cpu: 4 }, 'needs 4, but the worker has only 2. Set resources.cpu to at least 4'],
  [{ gpu: [] }, { gpu: 1 }, 'needs 1, but the worker has only 0'],
  [{ gpu: ['0'] }, { gpu: 0.5 }, 'devices are whole'],
  [{}, { toString: 1 }, 'does not list this resource'],
  [{ cpu: '8' }, {}, 'resources.cpu: expected an array of device names, or an amount'],
  [{ gpu: [''] }, {}, 'resources.gpu: expected text'],
])('a worker with the resources %o rejects the needs %o', async (resources, needs, problem) => {
  const handlers = [handle(job, run, { needs: needs as never })]
  const error = await rejection((await client()).worker({ handlers, resources: resources as never }))
  expect([error.code, error.message]).toEqual(['INVALID_ARGUMENT', expect.stringContaining(problem)])
})

it('a worker does not start if its env function fails', async () => {
  const hf = await client()
  const error = await rejection(hf.worker({ handlers: [inThread(job, module, { env: (async () => ({})) as never })] }))
  expect([error.code, error.message]).toEqual(['INVALID_ARGUMENT', expect.stringContaining('got a promise')])
})

it('resize rejects a wrong change as a whole, and any change after the stop', async () => {
  const handlers = [handle(job, run, { needs: { cpu: 4 } })]
  const worker = await (await client()).worker({ handlers, resources: { cpu: 4, gpu: [0] as never } })
  const wrong: [object, string][] = [
    [{ resources: { cpu: 3 } }, 'needs 4, but the worker has only 3'],
    [{ resources: { cpus: 8 } }, 'resources.cpus: the worker has no such resource; it has cpu, gpu'],
    [{ resources: { gpu: 2 } }, 'resources.gpu: expected an array of device names'],
    [{ handlers: { audio: 1 } }, 'handlers.audio: the worker has no such job type; it has video'],
    [{ handlers: { video: 0 } }, 'handlers.video: expected a whole number from 1'],
    [{ slots: 1 }, 'options.slots: unknown option'],
  ]
  for (const [change, problem] of wrong)
    expect((await rejection(worker.resize({ concurrency: 1, ...change }))).message).toContain(problem)
  expect(worker.concurrency).toBe(6)
  await worker.stop()
  expect((await rejection(worker.resize({}))).code).toBe('CLOSED')
})
