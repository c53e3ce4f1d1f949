/** Implements `hf.reencrypt()`, which moves the stored values of one encryption key to the current key. */

import type { Blobs } from '../../actors/kernel/blobs.ts'
import { blobRefOf } from '../../backends/value/blob-ref.ts'
import { isWrapped, unwrapPayload, wrapPayload } from '../../backends/value/envelope.ts'
import { invalidArgument } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { parseFlag, refuseUnknown } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import type { Codec } from '../../core/values/codec.ts'
import { isKeyId, keyHeader, keyIdOf, missingKeyMessage, NONCE_BYTES, TAG_BYTES } from '../../core/values/key-header.ts'
import { type ScanContext, scanStoredValues, type ValueGroup } from './stored-values.ts'

/** Options of `reencrypt()`. */
export interface ReencryptOptions {
  /** Only counts the values. Default: false. */
  readonly dryRun?: boolean | Unset
}

/** The result of `reencrypt()`. */
export interface Reencrypted {
  /** Number of values that this call has re-encrypted. */
  readonly reencrypted: number
  /** Number of values that still use the old key. */
  readonly remaining: number
  /** Where the store has remaining values that this client cannot load or decrypt, for up to 20 of them. */
  readonly unreadable: readonly string[]
}

export interface ReencryptContext extends ScanContext {
  readonly codec: Codec | null
}

/** Limits the work while another process still encrypts with the old key. */
const WRITING_PASSES_MAX = 4
/** Each swap locks one row, so it cannot deadlock with a worker. Concurrent swaps share their commits. */
const CONCURRENT_SWAPS = 4
const LOCATIONS_MAX = 20

export async function reencrypt(
  context: ReencryptContext,
  keyId: string,
  options: ReencryptOptions = {},
): Promise<Reencrypted> {
  refuseUnknown(options, new Set(['dryRun']), 'options')
  const isDryRun = parseFlag(options.dryRun, 'dryRun')
  const codec = requireKey(context.codec, keyId, isDryRun)
  let reencrypted = 0
  // A value can be copied just before it is replaced, so only a pass that writes nothing gives the final count.
  for (let number = 1; ; number += 1) {
    const pass = new Pass(codec, context.backend.blobs, keyId, !isDryRun && number <= WRITING_PASSES_MAX)
    for await (const page of scanStoredValues(context)) {
      for (let start = 0; start < page.length; start += CONCURRENT_SWAPS)
        await pass.visit(page.slice(start, start + CONCURRENT_SWAPS))
    }
    reencrypted += pass.reencrypted
    if (!pass.hasTriedToWrite) return { reencrypted, remaining: pass.remaining, unreadable: pass.unreadable }
  }
}

/** One scan of the namespace. */
class Pass {
  readonly unreadable: string[] = []
  remaining = 0
  reencrypted = 0
  hasTriedToWrite = false

  constructor(
    private readonly codec: Codec,
    private readonly blobs: Blobs | null,
    private readonly keyId: string,
    private readonly mayWrite: boolean,
  ) {}

  /** Holds one blob at a time, and starts the swaps in the order of the scan. */
  async visit(groups: readonly ValueGroup[]): Promise<void> {
    const swaps = groups.map((group) => ({ group, replacements: [] as Uint8Array[] }))
    for (const { group, replacements } of swaps)
      for (const value of group.values) replacements.push(await this.replacementOf(value, group))
    await Promise.all(swaps.map(({ group, replacements }) => this.swap(group, replacements)))
  }

  private async swap(group: ValueGroup, replacements: readonly Uint8Array[]): Promise<void> {
    const count = replacements.filter((value, index) => value !== group.values[index]).length
    if (count === 0) return
    this.hasTriedToWrite = true
    if (await group.swap(replacements)) this.reencrypted += count
  }

  private async replacementOf(value: Uint8Array, { location }: ValueGroup): Promise<Uint8Array> {
    const ref = blobRefOf(value)
    if (!isWrapped(value) || (ref === null ? keyIdOf(value.subarray(2)) : ref.keyId) !== this.keyId) return value
    const plain = ref && this.blobs ? await this.blobs.load(value) : unwrapPayload(value, this.codec)
    if (this.mayWrite && !isWrapped(plain)) {
      const newRef = ref && (await this.blobs?.upload((transform) => transform(plain)))
      return (newRef ?? wrapPayload(plain, this.codec)) as Uint8Array
    }
    this.remaining += 1
    if (isWrapped(plain) && this.unreadable.length < LOCATIONS_MAX) this.unreadable.push(location)
    return value
  }
}

/** A mistyped id, or a codec that hides key ids, would find no values and suggest that the key can be removed. */
function requireKey(codec: Codec | null, keyId: unknown, isDryRun: boolean): Codec {
  if (typeof keyId !== 'string' || !isKeyId(keyId))
    throw invalidArgument('keyId', "expected the id of a key, such as 'k1', with at most 32 characters")
  const currentId = codec && keyIdOf(codec.encode(Uint8Array.of(0)))
  if (codec === null || currentId === null)
    throw invalidArgument(
      'codec',
      'expected encryption() with the old and the new key. Pass it to connect(), or with --codec',
    )
  if (lacksKey(codec, keyId)) throw invalidArgument('keyId', missingKeyMessage(keyId))
  if (currentId === keyId && !isDryRun)
    throw invalidArgument('keyId', `'${keyId}' is the current key; make another key current in every process first`)
  return codec
}

/** Tries to decode an empty value, which also works if the application has wrapped `encryption()` in its own codec. */
function lacksKey(codec: Codec, keyId: string): boolean {
  try {
    codec.decode(Buffer.concat([keyHeader(keyId), new Uint8Array(NONCE_BYTES + TAG_BYTES)]))
    return false
  } catch (error) {
    return toFailure(error).message.includes(missingKeyMessage(keyId))
  }
}
