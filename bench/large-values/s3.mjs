// Starts the benchmark's S3 server, which ends with this process.
import { execSync, spawn } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { CreateBucketCommand, S3Client } from '@aws-sdk/client-s3'
import { CLEANUP, clientOptions, serverCommand } from '../../scripts/seaweedfs.mjs'
import { freePort } from '../free-port.mjs'

export const BUCKET = 'jobs'
const ATTEMPTS = 300

/** Returns the port. */
export async function startS3(folder) {
  const { program, args, port } = await serverCommand(folder, freePort)
  const server = spawn(program, args, { cwd: folder, stdio: 'ignore' })
  process.once('exit', () => {
    server.kill('SIGKILL')
    execSync(CLEANUP, { cwd: folder })
  })
  const admin = new S3Client({ ...clientOptions(port, 'admin'), maxAttempts: 1 })
  for (let attempt = 1; ; attempt += 1) {
    try {
      await admin.send(new CreateBucketCommand({ Bucket: BUCKET }))
      return port
    } catch (cause) {
      if (attempt === ATTEMPTS || server.exitCode !== null) throw new Error('SeaweedFS did not start', { cause })
      await sleep(100)
    }
  }
}
