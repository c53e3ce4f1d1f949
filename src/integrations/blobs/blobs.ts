/** The `holdfast/blobs` entry point: blob stores for the `blobs` option of `connect()`. */
export type { BlobOptions, BlobStore, ListedBlob } from '../../core/values/blob-store.ts'
export { fileBlobs } from './file-blobs.ts'
export { type S3BlobOptions, s3Blobs } from './s3-blobs.ts'
