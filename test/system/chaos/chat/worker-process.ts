/** One worker process at a time on a SQLite store. */
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import Database from 'better-sqlite3'
import { build } from 'esbuild'
import type { Holdfast } from 'holdfast'
import { expect, onTestFinished } from 'vitest'
import { Child } from '../../../support/child.ts'

const DIST = process.env.HOLDFAST_DIST ?? fileURLToPath(new URL('../../../../dist', import.meta.url))

/** Node 20 runs no TypeScript, and a bundle starts faster. Holdfast stays outside the bundle. */
async function bundleWorker(folder: string): Promise<string> {
  const outfile = join(folder, 'worker.mjs')
  const urlOf = (file: string) => pathToFileURL(join(DIST, file)).href
  await build({
    entryPoints: [fileURLToPath(new URL('./worker.ts', import.meta.url))],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    alias: { holdfast: urlOf('src/index.js'), 'holdfast/ai': urlOf('src/integrations/ai/ai.js') },
    external: ['file:*'],
    banner: { js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url)" },
  })
  return pathToFileURL(outfile).href
}

export async function startWorkerProcess(hf: Holdfast, path: string) {
  const script = await bundleWorker(dirname(path))
  const start = () => new Child(script, [`sqlite:${path}`])
  const database = new Database(path)
  let child = start()
  onTestFinished(async () => {
    await child.kill()
    database.close()
  })
  const running = database.prepare("SELECT count(*) FROM holdfast_job WHERE state = 'running' AND NOT cancel_requested")
  return {
    countUncancelledJobs: () => running.pluck().get(),
    async kill(): Promise<void> {
      await child.kill()
      expect(child.wasKilled, child.errors).toBe(true)
    },
    /** A short lease could expire on a busy machine without a kill, so the test expires long leases itself. */
    async restart(): Promise<void> {
      database.prepare("UPDATE holdfast_job SET lease_expires_at = ? WHERE state = 'running'").run(Date.now() - 1)
      await hf.maintain()
      child = start()
    },
  }
}
