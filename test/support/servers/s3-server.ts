/** A real S3-compatible server on loopback, with one bucket. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CreateBucketCommand, PutObjectCommand, S3Client } from '@aws-sdk/client-s3'
import { CLEANUP, clientOptions, serverCommand } from '../../../scripts/seaweedfs.mjs'
import { retryUntil } from '../event.ts'
import { StartupError } from '../startup-error.ts'
import { freePort } from './free-port.ts'
import { launchLocally, ServerFolder } from './server-process.ts'

export const BUCKET = 'jobs'

export interface S3Server {
  readonly port: number
  stop(): Promise<void>
}

export async function startS3(attemptsLeft = 3): Promise<S3Server> {
  const folder = await ServerFolder.make('s3', CLEANUP)
  const { program, args, port } = await serverCommand(folder.path, freePort)
  const logPath = join(folder.path, 'log')
  const server = await launchLocally({ program, args, folder, logPath, env: {} })
  const admin = new S3Client({ ...clientOptions(port, 'admin'), maxAttempts: 1 })
  await retryUntil(
    async () => server.hasExited || admin.send(new CreateBucketCommand({ Bucket: BUCKET })),
    'the bucket',
  )
  const probe = { Bucket: BUCKET, Key: 'ready', Body: 'ready' }
  // A new server accepts one write, and then blocks writes until it is about 15 seconds old.
  for (const write of ['the first write', 'the second write'])
    await retryUntil(async () => server.hasExited || admin.send(new PutObjectCommand(probe)), write)
  admin.destroy()
  if (!server.hasExited) return { port, stop: () => folder.remove() }
  const log = readFileSync(logPath, 'utf8')
  await folder.remove()
  if (attemptsLeft > 1 && log.includes('address already in use')) return startS3(attemptsLeft - 1)
  throw new StartupError('SeaweedFS', log)
}
