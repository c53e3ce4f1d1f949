/** Tests `holdfast work` with resources, and with handler processes that have `setup` and `teardown`. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { cliOnFile, runInProcess, startCli, temporaryFolder } from '../../support/cli.ts'
import { requirePosix } from '../../support/platform.ts'

const folder = temporaryFolder()

const WORKER = `
import { defineJob, inThread } from '${new URL('../../../dist/src/index.js', import.meta.url)}'
const module = new URL('./model.mjs', import.meta.url)
export default {
  resources: JSON.parse(process.env.RESOURCES ?? '{}'),
  handlers: [inThread(defineJob('embed'), module, { isolation: 'process', needs: { cpu: 2, gpu: 1 } })],
}`

const MODEL = `
import { writeFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
export async function setup() {
  writeFileSync('model.pid', String(process.pid))
  console.error('setup began')
  await pause(Number(process.env.SETUP_MS ?? 0))
}
export async function teardown() {
  console.error('teardown began')
  await pause(Number(process.env.TEARDOWN_MS ?? 0))
  console.error('teardown finished')
}
export default (_, ctx) => {
  console.error('handler began')
  return ctx.resources
}`

beforeAll(() => {
  writeFileSync(join(folder, 'worker.mjs'), WORKER)
  writeFileSync(join(folder, 'model.mjs'), MODEL)
})

let storeCount = 0

async function work(args: string, env: Record<string, string> = {}) {
  const cli = await cliOnFile(join(folder, `${++storeCount}.db`))
  const { id } = await cli.json('enqueue', 'embed', 'null')
  const run = startCli(['work', './worker.mjs', '--json', '--url', cli.url, ...args.split(' ')], { env, cwd: folder })
  return { ...run, job: () => cli.json('job', id) }
}

describe('--resource', () => {
  it.each([
    ['--resource cpu=8 --resource gpu=0,1', {}, ['0']],
    ['--resource gpu=0, --resource cpu=2.5', { cpu: 1 }, ['0']],
    ['--resource gpu=0', { cpu: 2, gpu: ['7'] }, ['0']],
    ['--resource gpu=2', { cpu: 2 }, 1],
  ])('applies %s to the resources %j', async (flags, resources, gpu) => {
    const { ended, job } = await work(`--until-empty ${flags}`, { RESOURCES: JSON.stringify(resources) })
    expect(await ended).toMatchObject({ code: 0, stderr: expect.stringContaining('teardown finished') })
    expect((await job()).output).toEqual({ cpu: 2, gpu })
  })

  it.each([
    ['--resource gpu=0', 'add a comma: --resource gpu=0,'],
    ['--resource cpu=8GB', "expected an amount; got '8GB'"],
    ['--resource cpu=8 --resource gpu', 'expected one NAME=VALUE'],
    ['--resource cpu=8,gpu=2', 'expected one NAME=VALUE'],
  ])('rejects %s', async (flags, problem) => {
    const args = ['work', join(folder, 'worker.mjs'), '--url', 'memory:', ...flags.split(' ')]
    expect(await runInProcess(args)).toMatchObject({ code: 2, stderr: expect.stringContaining(problem) })
  })
})

describe('SIGTERM to every process', () => {
  beforeAll(() => requirePosix('signals'))

  const FLAGS = '--resource cpu=2 --resource gpu=1'
  const signalModel = () => process.kill(Number(readFileSync(join(folder, 'model.pid'), 'utf8')), 'SIGTERM')

  it('waits for a teardown that outlasts the forced exit, although a parent forwards the signal', async () => {
    const { child, said, ended } = await work(FLAGS, { TEARDOWN_MS: '1200' })
    await said('handler began')
    signalModel()
    // Repeat the signal, because two signals sent together can be delivered as one.
    for (let count = 0; count < 20; count += 1) {
      child.kill('SIGTERM')
      await new Promise(setImmediate)
    }
    expect(await ended).toMatchObject({ code: 0, stderr: expect.stringContaining('teardown finished') })
  })

  it.each([FLAGS, `${FLAGS} --until-empty`])('does not wait for setup with %s', async (flags) => {
    const { child, said, ended, job } = await work(flags, { SETUP_MS: '600000' })
    await said('setup began')
    signalModel()
    child.kill('SIGTERM')
    expect(await ended).toMatchObject({ code: 0 })
    expect(await job()).toMatchObject({ state: 'queued', attempts: 0 })
  })
})
