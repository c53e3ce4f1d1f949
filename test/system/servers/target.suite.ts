/** Runs the feature suite on the server that scripts/test-servers.mjs chose. */
import { writeFile } from 'node:fs/promises'
import { connect, defineJob, handle } from 'holdfast'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventsOf } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { Stage } from '../../support/stage.ts'
import { type Deployment, SETUPS } from './deployment.ts'
import { featureSuite, NAMESPACE_PREFIX } from './features.suite.ts'

interface Target {
  readonly setup: keyof typeof SETUPS
  /** The expected start of the version number, such as `8.8`. */
  readonly version: string
  readonly versionFile: string
}

const target: Target = JSON.parse(process.env.HOLDFAST_TEST_TARGET ?? 'null')
const stage = new Stage()
let deployment: Deployment

beforeAll(async () => {
  deployment = await SETUPS[target.setup](stage)
  await writeFile(target.versionFile, deployment.version)
})
afterAll(() => stage.clear())

test('the server has the requested version', () => {
  expect(deployment.version).toContain(` ${target.version}.`)
})

featureSuite(() => deployment.url)

if (target.setup === 'redis')
  test('a revoked ACL permission fails the claim and loses no job', async () => {
    const hf = await connect(deployment.url, { namespace: `${NAMESPACE_PREFIX}revoked` })
    stage.defer(() => hf.close())
    const double = defineJob<number, number>('double')
    const job = await hf.enqueue(double, 21)
    await deployment.redis?.command('ACL', 'SETUSER', 'holdfast', '-zadd')
    const worker = await hf.worker({ handlers: [handle(double, (n) => n * 2)], poll: 50 })
    const errors = eventsOf(worker, 'error')
    await expectEventually(() => errors[0]).toMatchObject({ code: 'STORE_DENIED' })
    await deployment.redis?.command('ACL', 'SETUSER', 'holdfast', '+zadd')
    expect(await job.result()).toBe(42)
  })
