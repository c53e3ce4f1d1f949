/** `holdfast work` and signals: the first lets running jobs finish, and the second exits immediately. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { runJson, startCli, temporaryFolder } from '../../support/cli.ts'
import { requirePosix } from '../../support/platform.ts'

const folder = temporaryFolder()

/** A handler that reports its start on standard error, then waits for the given time. */
const MODULE = `
import { setTimeout as pause } from 'node:timers/promises'
const contract = { type: 'wait', queue: 'default', retry: null, timeoutMs: null, maxCrashes: 3, keepResultMs: null, input: null, output: null }
const run = async (ms) => {
  process.stderr.write('handler began\\n')
  await pause(ms)
  return 'waited'
}
export default [{ kind: 'inline', contract, run }]
`

beforeAll(() => writeFileSync(join(folder, 'wait.mjs'), MODULE))

async function startWorkerOn(name: string, waitMs: number) {
  const env = { HOLDFAST_URL: `sqlite:${join(folder, name)}` }
  const { id } = await runJson<{ id: string }>(['enqueue', 'wait', String(waitMs)], { env })
  const run = startCli(['work', './wait.mjs', '--json', '--concurrency', '2'], { env, cwd: folder })
  await run.said('handler began')
  return { run, id, env }
}

describe('work', () => {
  it.each(['SIGTERM', 'SIGINT'] as const)('lets handlers finish on %s and exits with 0', async (signal) => {
    requirePosix('signals')
    const { run, id, env } = await startWorkerOn(`${signal}.db`, 400)
    run.child.kill(signal)
    const { code, stdout } = await run.ended
    expect(code).toBe(0)
    expect(JSON.parse(stdout)).toMatchObject({ completed: 1, failed: 0, dead: 0 })
    expect(await runJson(['job', id], { env })).toMatchObject({ state: 'completed', output: 'waited' })
  })

  it('--until-empty releases jobs that are still running at --stop-deadline', async () => {
    requirePosix('signals')
    const env = { HOLDFAST_URL: `sqlite:${join(folder, 'until-empty.db')}` }
    const { id } = await runJson<{ id: string }>(['enqueue', 'wait', '600000'], { env })
    const args = ['work', './wait.mjs', '--json', '--until-empty', '--stop-deadline', '50ms']
    const run = startCli(args, { env, cwd: folder })
    await run.said('handler began')
    run.child.kill('SIGTERM')
    const { code, stdout } = await run.ended
    expect({ code, printed: JSON.parse(stdout) }).toEqual({ code: 0, printed: { taken: null, stopped: true } })
    expect(await runJson(['job', id], { env })).toMatchObject({ state: 'queued', attempts: 0 })
  })

  it('stops at --max-jobs or --time-limit, and waits with --wait-for-due', async () => {
    const env = { HOLDFAST_URL: `sqlite:${join(folder, 'limits.db')}` }
    for (const delay of ['1s', '1h']) await runJson(['enqueue', 'wait', '0', '--delay', delay], { env })
    const work = (...flags: string[]) =>
      runJson(['work', join(folder, 'wait.mjs'), '--wait-for-due', '2h', ...flags], { env })
    expect(await work('--max-jobs', '1')).toEqual({ taken: 1, stopped: false })
    expect(await work('--time-limit', '300ms')).toEqual({ taken: 0, stopped: true })
  })

  it.each(['20 sheep', '-1s', 'soon'])('rejects --stop-deadline %s before it claims a job', async (deadline) => {
    const env = { HOLDFAST_URL: `sqlite:${join(folder, 'refused.db')}` }
    const { code, stdout, stderr } = await startCli(['work', './wait.mjs', '--stop-deadline', deadline], {
      env,
      cwd: folder,
    }).ended
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' })
    expect(stderr).toMatch(/^holdfast: --stop-deadline: expected .*\n$/)
  })

  it('exits immediately with 1 on the second signal', async () => {
    requirePosix('signals')
    const { run } = await startWorkerOn('twice.db', 60_000)
    run.child.kill('SIGINT')
    // Repeat the signal, because two signals sent together can be delivered as one.
    const again = setInterval(() => run.child.kill('SIGINT'), 50)
    const { code, stdout } = await run.ended
    clearInterval(again)
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' })
  })
})
