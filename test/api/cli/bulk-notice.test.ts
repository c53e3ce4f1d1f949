/** What `cancel --all` and `retry --all` show before they change jobs. The tests overlap, to share the 8 s wait. */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { connect, defineJob, handle, retry } from 'holdfast'
import { it, type TestContext } from 'vitest'
import { dispatch } from '#dist/src/cli/dispatch.js'
import { temporaryFolder } from '../../support/cli.ts'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'

const folder = temporaryFolder()
const fails = defineJob('fails', { retry: retry.fixed(2, '1h') })
const sleeps = defineJob('sleeps')

/** Stores a retrying job and a sleeping job, and two delayed jobs in another queue. */
async function setUp({ onTestFinished }: TestContext) {
  const url = `sqlite:${join(folder, randomUUID())}`
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  for (const job of [fails, sleeps]) await hf.enqueue(job, null)
  const worker = await hf.worker({
    handlers: [
      handle(fails, () => Promise.reject(new Error('down'))),
      handle(sleeps, (_, ctx) => ctx.sleep('nap', '1d')),
    ],
  })
  await eventually(async () => (await hf.count({ state: ['scheduled', 'retry_wait'] })) === 2, 'both jobs have run')
  await worker.stop()
  const remind = () => hf.enqueue('remind', null, { queue: 'mail', delay: '30d' })
  await Promise.all([remind(), remind()])
  const start = (isTTY: boolean, ...args: string[]) => {
    const printed = { stdout: '', stderr: '' }
    const stream = (name: keyof typeof printed) => ({ isTTY, write: (text: string) => (printed[name] += text) })
    const io = { env: { HOLDFAST_URL: url }, stdout: stream('stdout'), stderr: stream('stderr') }
    return { printed, ended: dispatch(args, io).then((code) => ({ code, ...printed })) }
  }
  return { hf, remind, start }
}

it.concurrent.for([
  ['retry', 'jobs to make ready: 2 scheduled, 1 retry_wait', '3 made ready'],
  ['cancel', 'jobs to cancel: 3 scheduled, 1 retry_wait', '4 cancelled'],
] as const)('%s --all waits on a terminal, and spares newer jobs', async ([command, counts, result], context) => {
  const { expect } = context
  const { hf, remind, start } = await setUp(context)
  const { printed, ended } = start(true, command, '--all')
  await eventually(() => printed.stderr.includes('starting in 8 s'), 'the command waits')
  expect(printed.stderr).toContain(counts)
  expect(await hf.count({ state: 'scheduled' })).toBe(3)
  const { id } = await remind()
  expect(await ended).toMatchObject({ code: 0, stdout: expect.stringContaining(result) })
  expect(await hf.get(id)).toMatchObject({ state: 'scheduled' })
})

it.concurrent('prints the counts without a wait in all other cases', async (context) => {
  const { expect } = context
  const { start } = await setUp(context)
  for (const [isTTY, counts, command, ...flags] of [
    [true, '3 scheduled, 1 retry_wait', 'cancel', '--dry-run'],
    [true, '2 scheduled, 1 retry_wait', 'retry', '--dry-run'],
    [true, 'none', 'cancel', '--type', 'other'],
    [true, '1 retry_wait', 'retry', '--queue', 'default'],
    [false, '2 scheduled', 'retry', '--json'],
    [false, '3 queued', 'cancel', '--state', 'queued'],
  ] as const) {
    const { code, stderr } = await start(isTTY, command, '--all', ...flags).ended
    expect(code).toBe(0)
    expect(stderr).toContain(`: ${counts}\n`)
    expect(stderr).not.toContain('starting in')
    expect(stderr.includes('holdfast redrive --all')).toBe(command === 'retry')
  }
  expect(await start(false, 'retry', '--all', '--state', 'dlq').ended).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('holdfast redrive --all'),
  })
})
