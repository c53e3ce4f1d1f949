/**
 * Measures the memory that a finished job leaves in the worker and in its thread or process, for each feature of `ctx`.
 * The inputs are large, so that a retained attempt stands out from the noise.
 */
import { join } from 'node:path'
import { connect, defineJob, type Holdfast, handle, handleEntity, inThread, retry } from 'holdfast'
import { afterAll, assert, beforeAll, describe, expect, test } from 'vitest'
import { HandlerContext } from '#dist/src/actors/attempt/handler-context.js'
import { eventually } from '../../support/event.ts'
import run, { counter, FEATURES, retainedBytes, transaction } from '../../support/handlers/context-features.mjs'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { silent } from '../../support/silent.ts'

const JOBS = 8
const INPUT_BYTES = 500_000
const MODULE = new URL('../../support/handlers/context-features.mjs', import.meta.url)
const task = defineJob<unknown, number>('task', { retry: retry.none() })

test('every method of ctx is measured', () => {
  const ctx = new HandlerContext({ job: {} } as never)
  const methods = Object.getOwnPropertyNames(HandlerContext.prototype).filter(
    (name) => typeof Reflect.get(ctx, name) === 'function',
  )
  expect(methods.filter((name) => !Object.hasOwn(FEATURES, name))).toEqual(['constructor'])
})

describe.each(['inline', 'thread', 'process'] as const)('a finished job leaves no memory behind: %s', (isolation) => {
  let folder: ServerFolder
  let path: string
  let hf: Holdfast
  let after: readonly [worker: number, handler: number]

  beforeAll(async () => {
    folder = await ServerFolder.make('heap')
    path = join(folder.path, 'jobs.db')
    const callbacks = { baseUrl: 'http://127.0.0.1/callbacks', secret: '0123456789abcdef'.repeat(4) }
    hf = await connect(`sqlite:${path}`, { logger: silent, callbacks })
    const handlers = [
      isolation === 'inline' ? handle(task, run) : inThread(task, MODULE, { isolation, concurrency: 1 }),
      handle(defineJob('child'), () => null),
      handleEntity(counter, { add: () => null }),
    ]
    await hf.worker({ handlers, transaction, concurrency: 2 })
    // The first use of a feature loads its code.
    after = await bytesAfter(Object.keys(FEATURES))
  })
  afterAll(() => hf.close().then(() => folder.remove()))

  async function runJob(feature: string): Promise<void> {
    const options = feature === 'parents' ? { after: (await hf.enqueue('child', null)).id } : {}
    const job = await hf.enqueue(task, { feature, path, text: 'x'.repeat(INPUT_BYTES) }, options)
    if (feature === 'waitFor') {
      await eventually(async (see) => see((await hf.get(job.id))?.state) === 'scheduled', 'the job is suspended')
      await hf.signal(job.id, 'go', null)
    }
    if (feature === 'a failed step') assert.match(String(await job.result().catch(String)), /DECLINED/)
    else await job.result()
  }

  async function bytesAfter(features: readonly string[]): Promise<typeof after> {
    await Promise.all(features.map(runJob))
    const inHandler = await (await hf.enqueue(task, 'measure')).result()
    return [isolation === 'inline' ? inHandler : await retainedBytes(), inHandler]
  }

  test.each(Object.keys(FEATURES))('%s', async (feature) => {
    const before = after
    after = await bytesAfter(Array(JOBS).fill(feature))
    expect((after[0] - before[0]) / JOBS, 'bytes per job in the worker').toBeLessThan(INPUT_BYTES / 2)
    expect((after[1] - before[1]) / JOBS, "bytes per job in the handler's thread").toBeLessThan(INPUT_BYTES / 2)
  })
})
