/** Tests real libraries that share one program between jobs: esbuild, and Playwright with Chromium. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, defineJob, inThread, retry } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import { listProcesses, readProcessFile } from '#dist/src/core/programs/process-table.js'
import { launchOptions } from '../../support/chromium.ts'
import { eventually, rejection } from '../../support/event.ts'
import { areGone } from '../../support/process-tree.ts'
import { silent } from '../../support/silent.ts'
import { handlerUrl } from '../../support/thread-pool.ts'

const job = defineJob<{ library: string; next?: string }>('library', { retry: retry.none() })

describe.each(['thread', 'process'] as const)('in a %s', (isolation) => {
  async function start(library: string, killGrace: number, env: Record<string, string> = {}) {
    const hf = await connect('memory:', { logger: silent })
    onTestFinished(() => hf.close({ deadline: 0 }))
    const handlers = [inThread(job, handlerUrl('libraries.mjs'), { isolation, env })]
    await hf.worker({ handlers, concurrency: 1, killGrace })
    return {
      run: async (): Promise<unknown> => (await hf.enqueue(job, { library })).result(),
      async cancel(next: 'waits' | 'hangs'): Promise<void> {
        const running = await hf.enqueue(job, { library, next })
        await eventually(async () => (await hf.get(running.id))?.progress === 1, 'the job has started')
        await hf.cancel(running.id)
        expect((await rejection(running.result())).code).toBe('JOB_CANCELLED')
      },
    }
  }

  it('esbuild works after the job that started its helper was cancelled', async () => {
    const { run, cancel } = await start('esbuild', 60_000)
    await cancel('waits')
    const place = await run()
    // This job starts no program, so its cancellation replaces nothing.
    await cancel('waits')
    expect(await run()).toBe(place)
  })

  // Guarantees: F18.
  it('a kill ends the browser of an earlier job, and removes only its folders', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'browser-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const unrelated = mkdtempSync(join(folder, 'playwright-artifacts-'))
    const { args = [], ...options } = await launchOptions()
    const offline = { ...options, args: [...args, '--host-resolver-rules=MAP * ~NOTFOUND', '--no-proxy-server'] }
    const env = { TMPDIR: folder, LAUNCH_OPTIONS: JSON.stringify(offline) }
    const { run, cancel } = await start('playwright', 50, env)
    await run()
    const browser = listProcesses().flatMap(({ pid }) => (readProcessFile(pid, 'cmdline').includes(folder) ? pid : []))
    const folders = (): string[] =>
      readdirSync(folder, { withFileTypes: true }).flatMap((each) =>
        each.isDirectory() ? join(folder, each.name) : [],
      )
    expect(browser).not.toEqual([])
    expect(folders().length).toBeGreaterThan(2)
    await cancel('hangs')
    await eventually(() => areGone(browser), 'the browser is gone')
    expect(folders()).toEqual([unrelated])
  })
})
