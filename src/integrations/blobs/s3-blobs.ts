/** A blob store in an S3 bucket. The application's client signs the requests and retries them, also after SlowDown. */
import type { S3Client } from '@aws-sdk/client-s3'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { parseText, refuseUnknown, show } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { type BlobOptions, type BlobStore, parseBlobOptions } from '../../core/values/blob-store.ts'
import { isKey, parseKey } from './blob-key.ts'
import { checksumHeaders, readBody } from './s3-body.ts'

/** The options of `s3Blobs`. */
export interface S3BlobOptions extends BlobOptions {
  /** An `S3Client` of `@aws-sdk/client-s3`. Holdfast uses its credentials and retry settings, and never destroys it. */
  readonly client: { send(command: never): unknown }
  /** The name of an existing bucket. */
  readonly bucket: string
  /** A folder in the bucket, such as `production/jobs`. Default: the root of the bucket. */
  readonly prefix?: string | Unset
}

/**
 * Returns a blob store that keeps large values in Amazon S3 or a compatible service. The client needs the permissions
 * `s3:PutObject`, `s3:GetObject`, `s3:DeleteObject` and `s3:ListBucket`.
 */
export function s3Blobs(options: S3BlobOptions): BlobStore {
  refuseUnknown(options, new Set(['client', 'bucket', 'prefix', 'above', 'grace']), 's3Blobs')
  if (typeof options.client?.send !== 'function')
    throw invalidArgument('s3Blobs.client', "expected an S3Client from '@aws-sdk/client-s3'")
  // The public type does not name the SDK, so that users of fileBlobs can compile without it.
  const client = options.client as S3Client
  const bucket = parseText(options.bucket, 's3Blobs.bucket', 2048)
  const root = parsePrefix(options.prefix)
  const locate = (key: string) => ({ Bucket: bucket, Key: root + parseKey(key) })
  return Object.freeze({
    ...parseBlobOptions(options, 's3Blobs'),
    // One request takes up to 5 GB. A multipart upload is not needed, and a crash would leave its parts unlisted.
    async put(key, bytes, signal) {
      const { PutObjectCommand } = await loadSdk()
      const command = new PutObjectCommand({ ...locate(key), Body: bytes })
      // Some compatible services reject the CRC header, so the client's setting decides. Older SDKs never send it,
      // and leave the setting as the string that the application has passed.
      const setting = client.config.requestChecksumCalculation
      const sendsCrc = typeof setting === 'function' && (await setting()) === 'WHEN_SUPPORTED'
      const headers = await checksumHeaders(bytes, sendsCrc, signal)
      command.middlewareStack.add(
        (next) => (call) => {
          Object.assign((call.request as { readonly headers: object }).headers, headers)
          return next(call)
        },
        { step: 'build', priority: 'high' },
      )
      await client.send(command, sendOptions(signal))
    },
    async get(key, signal) {
      const { GetObjectCommand } = await loadSdk()
      const reply = await client.send(new GetObjectCommand(locate(key)), sendOptions(signal)).catch(nullIfNoSuchKey)
      return reply === null ? null : readBody(reply.Body, reply.ContentLength, signal)
    },
    async delete(key, signal) {
      const { DeleteObjectCommand } = await loadSdk()
      await client.send(new DeleteObjectCommand(locate(key)), sendOptions(signal)).catch(nullIfNoSuchKey)
    },
    async *list(prefix, signal) {
      const { ListObjectsV2Command } = await loadSdk()
      const query = { Bucket: bucket, Prefix: root + parseKey(prefix) }
      let token: string | undefined
      // A page may be short or empty. Only the absence of a token ends the listing.
      do {
        const command = new ListObjectsV2Command({ ...query, ContinuationToken: token })
        const page = await client.send(command, sendOptions(signal))
        for (const { Key = '', LastModified } of page.Contents ?? []) {
          const key = Key.slice(root.length)
          if (!isKey(key) || key.endsWith('/') || LastModified === undefined) continue
          // S3 reports whole seconds. Rounding up ensures that a blob is not deleted before its grace period ends.
          yield { key, modifiedAt: Math.floor(LastModified.getTime() / 1000) * 1000 + 999 }
        }
        token = page.NextContinuationToken
      } while (token)
    },
  } satisfies BlobStore)
}

function parsePrefix(prefix: unknown = ''): string {
  if (prefix === '') return ''
  const folder = parseText(prefix, 's3Blobs.prefix', 128).replace(/\/$/, '')
  // Proxies and some servers normalize such segments, and the XML of a listing cannot contain control characters.
  if (folder.split('/').some((segment) => /^\.{0,2}$|\p{Cc}/u.test(segment)))
    throw invalidArgument(
      's3Blobs.prefix',
      `expected a path without control characters, and without empty, . or .. segments, got ${show(prefix)}`,
    )
  return `${folder}/`
}

const sendOptions = (signal?: AbortSignal): { abortSignal?: AbortSignal } => (signal ? { abortSignal: signal } : {})

/**
 * The status does not prove that a key is missing. A missing bucket and a misrouted request also get 404. Without
 * `s3:ListBucket` a missing key gets 403, like expired credentials. All of those count as an outage.
 */
function nullIfNoSuchKey(error: Error): null {
  if (error.name === 'NoSuchKey') return null
  throw error
}

/** Bundlers accept a missing package only if the import is inside of `try`. */
async function loadSdk(): Promise<typeof import('@aws-sdk/client-s3')> {
  try {
    return await import('@aws-sdk/client-s3')
  } catch (cause) {
    const message = 's3Blobs could not load the AWS SDK. Install @aws-sdk/client-s3 next to holdfast'
    throw new HoldfastError('DEPENDENCY_MISSING', message, { cause })
  }
}
