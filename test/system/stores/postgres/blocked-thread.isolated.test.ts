/** Tests that leases are renewed while a handler blocks its thread. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineJob, inThread } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { miscounts } from '../../../support/postgres/dump.ts'
import { FreshStore, idsOf } from '../../../support/postgres/fresh-store.ts'
import { Stage } from '../../../support/stage.ts'

const LEASE_MS = 1_500
const BLOCKS = new URL('../../../support/handlers/blocks.mjs', import.meta.url)
const task = defineJob<{ runs: string; release: string }>('task')
const store = new FreshStore()

it.each([
  { name: 'a handler', count: 2, concurrency: 2, options: {} },
  { name: 'a batch handler', count: 40, concurrency: 1, options: { batch: { size: 40, maxWait: '1m' } } },
] as const)('jobs run once if $name blocks its thread past the lease', async ({ count, concurrency, options }) => {
  const stage = new Stage()
  onTestFinished(() => stage.clear())
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-blocked-thread-'))
  stage.defer(() => rmSync(folder, { recursive: true, force: true }))
  const input = { runs: join(folder, 'runs'), release: join(folder, 'release') }
  writeFileSync(input.runs, '')
  const runs = () => readFileSync(input.runs, 'utf8').split('\n').slice(0, -1)
  const { url } = store.server
  const [hf, other] = [await stage.client(url), await stage.client(url)]
  const jobs = await hf.enqueueMany(Array.from({ length: count }, () => ({ job: task, input })))
  const handlers = [inThread(task, BLOCKS, options)]
  await hf.worker({ handlers, concurrency, lease: LEASE_MS })
  stage.defer(() => writeFileSync(input.release, ''))
  await eventually((see) => see(runs().length) === count, 'all jobs have started')

  // This worker would recover and run any job whose lease expired.
  await other.worker({ handlers, concurrency: 1, poll: 50, reap: 50 })
  const outlived = `SELECT FROM holdfast.jobs
    WHERE state = 'running' AND started_at < now() - interval '${LEASE_MS + 300} ms' AND lease_expires_at > now()`
  await eventually(
    async (see) => see((await store.server.query(outlived)).length) === count,
    'the first leases have ended',
  )

  writeFileSync(input.release, '')
  await Promise.all(jobs.map((job) => job.result()))
  expect(runs().sort()).toEqual(idsOf(jobs).sort())
  const archived = await store.server.query('SELECT state, attempts FROM holdfast.archive')
  expect(archived).toEqual(jobs.map(() => ({ state: 'completed', attempts: 1 })))
  expect(await miscounts(store.server)).toEqual([])
})
