/** Starts the S3 server for a test file. Each test gets its own prefix, and a proxy that injects network faults. */
import { S3Client, type S3ClientConfig } from '@aws-sdk/client-s3'
import { type BlobStore, type S3BlobOptions, s3Blobs } from 'holdfast/blobs'
import { afterAll, afterEach, beforeAll, beforeEach, onTestFinished } from 'vitest'
import { clientOptions } from '../../../../scripts/seaweedfs.mjs'
import { FaultProxy } from '../../../support/servers/proxy.ts'
import { BUCKET, type S3Server, startS3 } from '../../../support/servers/s3-server.ts'

let server: S3Server
let tests = 0
export let proxy: FaultProxy
export let prefix: string

beforeAll(async () => {
  server = await startS3()
})
afterAll(() => server?.stop())
beforeEach(async () => {
  tests += 1
  prefix = `test-${tests}`
  proxy = await FaultProxy.start({ upstream: server.port })
})
afterEach(() => proxy.close())

export function clientOf(user = 'app', config: S3ClientConfig = {}): S3Client {
  const client = new S3Client({ ...config, ...clientOptions(proxy.port, user) })
  onTestFinished(() => client.destroy())
  return client
}

export const openBucket = (options: Partial<S3BlobOptions> = {}): BlobStore =>
  s3Blobs({ client: clientOf(), bucket: BUCKET, prefix, ...options })
