/** Takes a Redis store of the previous release into the archive and back, while jobs run. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Holdfast } from 'holdfast'
import { expect, onTestFinished } from 'vitest'
import { importBuild } from '../../released/blob-app.mjs'
import { importFrom } from '../../released/import-from.mjs'
import { checkedHealth } from '../../support/health.ts'
import { everyValue, miscounts, readEverything } from '../../support/redis/archive/support.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { captureWarnings } from '../../support/warnings.ts'

export async function archiveRoundTrip(previousDist: string, currentDist: string, blobFolder: string): Promise<void> {
  const server = await RedisServer.start()
  onTestFinished(() => server.stop())
  const { logger, withCode } = captureWarnings()
  async function open(dist: string) {
    const build = await importBuild((path: string) => importFrom(dist, path))
    const blobs = build.fileBlobs(blobFolder, { above: 100_000 })
    const hf: Holdfast = await build.connect(server.url, { logger, blobs })
    onTestFinished(() => hf.close())
    return { hf, worker: await hf.worker({ handlers: [everyValue(build)] }) }
  }
  const archive = async (action: string) => {
    const args = [join(currentDist, 'src/cli/main.js'), 'archive', action, '--url', server.url]
    return (await promisify(execFile)(process.execPath, args)).stdout
  }
  const saved = new Map<string, unknown>()
  async function runJob(hf: Holdfast, chars = 30_000): Promise<string> {
    const job = await hf.enqueue('every-value', `${saved.size % 10 === 9 ? 'fail' : 'ok'} ${saved.size}`.padEnd(chars))
    await job.result().catch(() => {})
    saved.set(job.id, await readEverything(hf, job.id))
    return job.id
  }
  async function underLoad(hf: Holdfast, action: string): Promise<string> {
    let isRunning = true
    const stop = () => {
      isRunning = false
    }
    const command = archive(action)
    command.then(stop, stop)
    while (isRunning) await runJob(hf)
    return command
  }
  async function expectEveryJob(hf: Holdfast): Promise<void> {
    for (const [id, values] of saved) expect(await readEverything(hf, id)).toMatchObject(values as object)
    expect((await hf.stats()).total).toBe(saved.size)
  }

  const previous = await open(previousDist)
  const [oldest, removed] = [await runJob(previous.hf, 200_000), await runJob(previous.hf)]
  while (saved.size < 70) await runJob(previous.hf)
  const { hf } = await open(currentDist)
  while (saved.size < 80) await runJob(previous.hf)
  expect((await checkedHealth(hf)).warnings).toMatchObject([{ kind: 'archive_off' }])
  await expect(archive('on')).rejects.toThrow(/runs Holdfast 0\.8\.0/)

  await previous.worker.stop()
  expect(await underLoad(hf, 'on')).toMatch(/is on\njobs archived: [1-9]/)
  expect((await checkedHealth(hf)).warnings).toEqual([])
  await expectEveryJob(hf)
  await expect(open(previousDist)).rejects.toMatchObject({ code: 'STORE_SCHEMA_TOO_NEW' })

  // A client that was left running can still enqueue. It neither misreads an archived job nor sweeps its blobs.
  await runJob(previous.hf)
  for (const read of ['get', 'result', 'attempts', 'logs', 'steps', 'liveOutput', 'replay'] as const)
    await expect(previous.hf[read](oldest), read).rejects.toMatchObject({ code: 'STORE_CORRUPT' })
  await previous.hf.maintain()
  expect(withCode('STORE_CORRUPT')).toMatchObject([{ msg: expect.stringContaining('blobs') }])
  await hf.remove(removed)
  saved.delete(removed)

  expect(await underLoad(hf, 'off')).toMatch(/is off\njobs moved back: [1-9]/)
  const rolledBack = await open(previousDist)
  await expectEveryJob(rolledBack.hf)
  expect(await server.command('KEYS', '*archive*')).toEqual([])
  expect(await miscounts(server)).toEqual([])
}
