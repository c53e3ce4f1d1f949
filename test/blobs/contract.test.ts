/** Runs the blob store contract on a folder. test/s3 runs it on a bucket. */
import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { fileBlobs } from '#dist/src/blobs/blobs.js'
import { temporaryFolder } from '../support/cli.ts'
import { blobStoreContract } from './contract.suite.ts'

const folder = temporaryFolder()

blobStoreContract(() => fileBlobs(mkdtempSync(join(folder, 'blobs-'))))
