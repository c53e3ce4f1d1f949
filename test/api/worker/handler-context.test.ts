/** Tests the context that middleware sets up for steps, and the warnings where work would otherwise go missing. */
import { join } from 'node:path'
import { connect, defineJob, handle, inThread, type Middleware, retry } from 'holdfast'
import { pino } from 'pino'
import { expect, it, onTestFinished } from 'vitest'
import { temporaryFolder } from '../../support/cli.ts'
import { requirePosix } from '../../support/platform.ts'
import { silent } from '../../support/silent.ts'

const STEPS = new URL('../../support/handlers/step-context.mjs', import.meta.url)
const PROGRAMS = new URL('../../support/handlers/starts-program.mjs', import.meta.url)
const task = defineJob<unknown, unknown>('task', { retry: retry.none() })
const folder = temporaryFolder()

async function open(middleware: readonly Middleware[]) {
  const warnings: { readonly code: string }[] = []
  const logger = pino({ level: 'warn' }, { write: (line: string) => warnings.push(JSON.parse(line)) })
  const hf = await connect('memory:', { logger, middleware })
  onTestFinished(() => hf.close())
  return { hf, warnings }
}

it.each(['inline', 'thread', 'process'] as const)(
  'runs steps in the context of their caller (%s)',
  async (isolation) => {
    const file = join(folder, `${isolation}.db`)
    const hf = await connect(`sqlite:${file}`, { logger: silent })
    onTestFinished(() => hf.close())
    const tenants = ['a', 'b', null]
    const jobs = await hf.enqueueMany(
      tenants.map((tenant) => ({ job: task, input: file, options: tenant === null ? {} : { metadata: { tenant } } })),
    )
    const { default: run, middleware, transaction } = await import(STEPS.href)
    const options =
      isolation === 'inline'
        ? { handlers: [handle(task, run)], middleware, transaction }
        : { handlers: [inThread(task, STEPS, { isolation })] }
    await hf.runUntilEmpty({ ...options, concurrency: 1 })
    expect(await Promise.all(jobs.map((job) => job.result()))).toEqual(
      tenants.map((tenant) => ({
        ...{ step: tenant, retried: tenant, transaction: [tenant, tenant] },
        ...{ parallel: ['x', 'y'], entered: 'entered' },
      })),
    )
  },
)

it('warns when an update removes metadata that a hook may have added', async () => {
  const { hf, warnings } = await open([{ enqueue: (job) => Object.assign(job.metadata, { tenant: 'acme' }) }])
  const { id } = await hf.enqueue(task, 1)
  await hf.update(id, { priority: 1 })
  await hf.update(id, { metadata: { tenant: 'acme', note: 1 } })
  expect(warnings).toEqual([])
  await hf.update(id, { metadata: { note: 2 } })
  expect(warnings).toMatchObject([{ code: 'METADATA_REMOVED', job_id: id, keys: ['tenant'] }])
})

it.each(['update', 'replay'] as const)('warns that %s() does not pass a new input to enqueue hooks', async (method) => {
  for (const hasHook of [true, false]) {
    const { hf, warnings } = await open([hasHook ? { enqueue: () => undefined } : { run: (_, next) => next() }])
    const { id } = await hf.enqueue(task, 1)
    if (method === 'replay') await hf.cancel(id)
    await hf[method](id, { runAt: new Date() })
    expect(warnings).toEqual([])
    await hf[method](id, { input: 2 })
    expect(warnings).toMatchObject(hasHook ? [{ code: 'INPUT_SKIPPED_MIDDLEWARE', job_id: id }] : [])
  }
})

it('warns once per job type when a job writes more log lines than it retains', async () => {
  const { hf, warnings } = await open([])
  const jobs = await hf.enqueueMany([2, 3, 4].map((input) => ({ job: task, input })))
  const handler = handle(task, (count, { log }) => {
    for (let line = 0; line < Number(count); line += 1) log.info('line')
  })
  await hf.runUntilEmpty({ handlers: [handler], concurrency: 1, keepLogs: { lines: 2 } })
  expect(warnings).toMatchObject([{ code: 'LOG_LINES_DROPPED', job_id: jobs[1]?.id }])
})

it.each<[Middleware, string[]]>([
  [{ run: (_, next) => next() }, ['MIDDLEWARE_SKIPPED']],
  [{ enqueue: () => undefined }, []],
])('warns that a run hook does not wrap a consumer (%#)', async (middleware, codes) => {
  const { hf, warnings } = await open([middleware])
  await hf.stream('orders').consume('mail', () => undefined)
  expect(warnings.map(({ code }) => code)).toEqual(codes)
})

it('warns of a program that would be killed with the process of its handler', async () => {
  requirePosix('shell programs')
  const { hf } = await open([])
  const jobs = await hf.enqueueMany(['awaited', 'running', 'detached'].map((input) => ({ job: task, input })))
  await hf.runUntilEmpty({ handlers: [inThread(task, PROGRAMS, { isolation: 'process' })], concurrency: 1 })
  expect(await Promise.all(jobs.map(({ id }) => hf.logs(id)))).toMatchObject([
    [],
    [{ level: 'warn', fields: { code: 'PROGRAM_LEFT_RUNNING', programs: ['cat'] } }],
    [],
  ])
})
