/** Large values in processes with a heap of 256 MB. Set HOLDFAST_LARGE_JOBS for a longer backlog. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { temporaryFolder } from '../../../support/cli.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { TEST_TIMEOUT_MS } from '../../../support/wait.ts'

/** The inputs and outputs of this many jobs do not fit in the heap together. */
const JOBS = Number(process.env.HOLDFAST_LARGE_JOBS ?? 20)
const folder = temporaryFolder()

async function runWithSmallHeap(script: string, ...args: readonly string[]) {
  const program = fileURLToPath(new URL(`../../../support/children/${script}`, import.meta.url))
  const run = promisify(execFile)(process.execPath, ['--max-old-space-size=256', program, ...args])
  onTestFinished(() => void run.child.kill())
  return JSON.parse((await run).stdout)
}

async function urlOf(store: string): Promise<string> {
  if (store === 'sqlite') return `sqlite:${join(folder, 'jobs.db')}`
  const server = await (store === 'redis' ? RedisServer.start() : PostgresServer.start())
  onTestFinished(() => server.stop())
  return server.url
}

test.each(['sqlite', 'postgres', 'redis'])(
  'lists, drains and reads a backlog of 8 MiB jobs on %s',
  async (store) => {
    const report = await runWithSmallHeap('large-backlog.mjs', await urlOf(store), String(JOBS), 'text')
    expect(report).toMatchObject({ listed: JOBS, whole: JOBS })
  },
  TEST_TIMEOUT_MS + JOBS * 20_000,
)

test('handles or rejects values with many elements, shared references or escapes', async () => {
  const [elements, bytes] = ['PAYLOAD_TOO_LARGE elements', 'PAYLOAD_TOO_LARGE bytes']
  expect((await runWithSmallHeap('dense-values.mjs')).outcomes).toEqual({
    'tiny elements': elements,
    'nested objects': elements,
    'one shared object': elements,
    'shared references': elements,
    'shared instances': elements,
    'shared text': bytes,
    'shared bytes': bytes,
    'control characters': bytes,
    'huge text': bytes,
    'most numbers': 2 ** 20,
    'most objects': 2 ** 19,
    'most dates': 2 ** 19,
    'most text': 2 ** 24 - 2,
    'with payloadBytesMax': 2 ** 21,
  })
})
