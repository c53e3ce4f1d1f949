/** Kills the demo with SIGKILL at random times, and restarts it each time. No job may be lost. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import Database from 'better-sqlite3'
import { expect, it } from 'vitest'
import { type CliProcess, runInProcess, runJson, startCli, temporaryFolder } from '../../support/cli.ts'
import { seed } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'

const KILLS = 10
/** Enough files for several scan batches, and more than the killed processes can finish together. */
const FILES = 250 * KILLS
const KILL_AFTER_MS_MAX = 450

it(`loses no jobs in ${KILLS} kills`, async () => {
  console.log(`seed ${seed}`)
  const random = new SeededRandom(seed)
  const root = temporaryFolder()
  const folder = join(root, 'files')
  mkdirSync(folder)
  for (let n = 0; n < FILES; n += 1)
    writeFileSync(join(folder, `${n}.txt`), `file ${n} `.repeat(1 + Math.floor(random.next() * 100)))
  const path = join(root, 'demo.db')
  const url = `sqlite:${path}`
  await runInProcess(['migrate', '--url', url])
  const database = new Database(path, { readonly: true })

  let midWork = 0
  for (let kill = 0; kill < KILLS; kill += 1) {
    const run = startCli(['demo', folder, '--url', url, '--json'])
    // Every fourth process is killed during startup, and the others some time after their first commit.
    if (kill % 4 !== 3) await firstCommit(run, database)
    // This is the only timed wait in the test, because the time of the kill is the random input.
    await Promise.race([pause(random.next() * KILL_AFTER_MS_MAX), run.ended])
    run.child.kill('SIGKILL')
    const { signal, stderr } = await run.ended
    expect({ kill, stderr }).toEqual({ kill, stderr: '' })
    const { stdout } = await runInProcess(['stats', '--url', url, '--json'])
    if (signal === 'SIGKILL' && JSON.parse(stdout).counts.running > 0) midWork += 1
  }
  // The test proves nothing unless enough kills interrupted running jobs.
  expect(midWork).toBeGreaterThanOrEqual(Math.floor(KILLS / 2))

  const last = await runJson(['demo', folder, '--url', url])
  expect(last).toMatchObject({ run: 1, resumed: true, files: FILES, completed: FILES, failed: 0, dlq: 2, lost: 0 })
  expect(database.pragma('integrity_check', { simple: true })).toBe('ok')
  database.close()
})

/** Resolves when another process has committed: https://www.sqlite.org/pragma.html#pragma_data_version */
async function firstCommit(run: CliProcess, database: Database.Database): Promise<void> {
  const version = (): unknown => database.pragma('data_version', { simple: true })
  const before = version()
  while (version() === before && run.child.exitCode === null) await pause(5)
}
