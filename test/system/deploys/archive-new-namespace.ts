/** Runs the previous release on Redis namespaces that the current build has created. */
import { join } from 'node:path'
import { defineJob, type Holdfast, handle } from 'holdfast'
import { expect, onTestFinished } from 'vitest'
import { checkedHealth } from '../../support/health.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { silent } from '../../support/silent.ts'

const INPUT = 'x'.repeat(200_000)

/** Returns the id of the oldest job. A queue with 25 such jobs needs an archive. */
async function addHistory(hf: Holdfast, length: number): Promise<string> {
  const { id } = await hf.enqueue('echo', INPUT)
  await hf.enqueueMany(Array.from({ length: length - 1 }, () => ({ job: 'echo', input: INPUT })))
  await hf.runUntilEmpty({ handlers: [handle(defineJob('echo'), (input) => input)] })
  await hf.maintain()
  return id
}

export async function archiveOfNewNamespace(previousDist: string, currentDist: string): Promise<void> {
  const server = await RedisServer.start()
  onTestFinished(() => server.stop())
  const load = (dist: string) => import(join(dist, 'src/index.js'))
  async function open(dist: string, namespace: string): Promise<Holdfast> {
    const hf: Holdfast = await (await load(dist)).connect(server.url, { namespace, logger: silent })
    onTestFinished(() => hf.close())
    return hf
  }
  async function expectNoArchive(hf: Holdfast, previous: Holdfast): Promise<void> {
    expect(await previous.result(await addHistory(hf, 25))).toBe(INPUT)
    expect((await checkedHealth(hf)).warnings).toMatchObject([{ kind: 'archive_off' }])
  }

  // The server loses its data during a deployment, so the namespace looks new while the previous release uses it.
  const [survivor, build] = [await open(previousDist, 'flushed'), await load(previousDist)]
  await server.command('FLUSHALL')
  const upgraded = await open(currentDist, 'flushed')
  await survivor.worker({ handlers: [build.handle(build.defineJob('other', { queue: 'other' }), () => null)] })
  await expectNoArchive(upgraded, survivor)

  const shared = await open(currentDist, 'shared')
  await addHistory(shared, 2)
  await expectNoArchive(shared, await open(previousDist, 'shared'))

  await addHistory(await open(currentDist, 'archived'), 25)
  await expect(open(previousDist, 'archived')).rejects.toMatchObject({ code: 'STORE_SCHEMA_TOO_NEW' })
}
