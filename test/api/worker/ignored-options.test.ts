/** Tests that a handler rejects the options that would have no effect on it. */
import { connect, defineJob, handle, handleEntity, inThread, retry } from 'holdfast'
import { defineMachine, handleMachine } from 'holdfast/xstate'
import { expect, it, onTestFinished } from 'vitest'
import { createMachine } from 'xstate'
import { counter } from '../../support/handlers/entities/ignored-options.mjs'
import { handlerUrl } from '../../support/thread-pool.ts'

const job = defineJob('charge')
const machine = defineMachine('order', createMachine({}))
const run = (): void => {}
const creators = {
  job: (options: never) => handle(job, run, options),
  entity: (options: never) => handleEntity(counter, { run }, options),
  machine: (options: never) => handleMachine(machine, {}, options),
  implementations: (options: never) => handleMachine(machine, options),
}

it.each([
  ['job', { retry: retry.none() }, `handle('charge').retry: unknown option; pass it to defineJob()`],
  ['job', { isolation: 'process' }, 'inThread()'],
  ['job', { size: 2 }, 'handleBatch()'],
  ['job', { delay: 1 }, 'enqueues the job'],
  ['job', { middleware: [] }, 'hf.worker()'],
  ['job', { concurency: 1 }, 'did you mean concurrency?'],
  ['entity', { timeout: '1s' }, 'pass it to defineEntity()'],
  ['machine', { timeout: '1s' }, 'pass it to defineMachine()'],
  ['implementations', { actions: {}, concurrency: 1 }, 'third argument'],
  ['implementations', { actions: {}, timeout: 1 }, 'defineMachine()'],
] as const)('says where an option belongs (%s, %j)', (kind, options, text) => {
  const error = expect.objectContaining({ code: 'INVALID_ARGUMENT', message: expect.stringContaining(text) })
  expect(() => creators[kind](options as never)).toThrow(error)
})

it.each([
  ['job', { concurrency: 1, retry: undefined }],
  ['job', ['item']],
  ['implementations', { actions: {}, helper: run }],
  ['implementations', { [Symbol.toStringTag]: 'Module', actions: {}, timeout: 1 }],
] as const)('accepts values that are not options (%s, %j)', (kind, options) => {
  expect(creators[kind](options as never)).toMatchObject({ kind: 'inline' })
})

it('rejects an entity module whose handler has options', async () => {
  const hf = await connect('memory:')
  onTestFinished(() => hf.close())
  const handlers = [inThread(counter, handlerUrl('entities/ignored-options.mjs'))]
  await expect(hf.worker({ handlers })).rejects.toMatchObject({
    code: 'HANDLER_MODULE_INVALID',
    message: expect.stringContaining('Pass it to inThread()'),
  })
})
