/** The scenario of a worker that must connect, renew, claim and acknowledge while libuv's thread pool is full. */
import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, defineJob } from 'holdfast'
import { expect, onTestFinished } from 'vitest'
import { Child } from './child.ts'
import { eventually } from './event.ts'
import { silent } from './silent.ts'

const block = defineJob<null, { hasPoolRun: boolean }>('block')

export interface FullPoolStage {
  /** The URL for the worker. */
  readonly url: string
  /** The URL for the test's own client, if it differs. */
  readonly ownUrl?: string
  readonly source?: 'url' | 'pool'
  readonly env?: Readonly<Record<string, string>>
  /** Closes at least the connections of the worker. */
  cut(): Promise<unknown>
}

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-full-pool-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** Resolves with the worker's process, in which the pool is still full. */
export async function worksWithFullPool(stage: FullPoolStage): Promise<Child> {
  const { url, ownUrl = url, source = 'url' } = stage
  const folder = temporaryFolder()
  const namespace = `t${randomBytes(5).toString('hex')}`
  const env = { HOLDFAST_LOG: 'silent', UV_THREADPOOL_SIZE: '4', UV_USE_IO_URING: '0', ...stage.env }
  const child = new Child('full-pool.mjs', [url, namespace, folder, source], env)
  onTestFinished(() => child.kill())
  await child.line('ready')

  await stage.cut()
  const hf = await connect(ownUrl, { namespace, logger: silent })
  onTestFinished(() => hf.close())
  const job = await hf.enqueue(block, null)
  await child.line('blocking')
  const expiresAt = async (): Promise<number> => (await hf.get(job.id))?.leaseExpiresAt ?? 0
  const claimedUntil = await expiresAt()
  await eventually(async (see) => see(await expiresAt()) > claimedUntil, 'the lease thread reconnects and renews')
  writeFileSync(join(folder, 'free'), '')
  expect(await job.result()).toEqual({ hasPoolRun: false })
  expect(await hf.attempts(job.id)).toHaveLength(1)
  return child
}
