/** Implements `hf.reencrypt()`, which moves the stored values of one encryption key to the current key. */
import { isWrapped, unwrapPayload, wrapPayload } from '../../backends/value/envelope.ts'
import { invalidArgument } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { parseFlag, refuseUnknown } from '../../core/options/config.ts'
import type { Codec } from '../../core/values/codec.ts'
import { isKeyId, keyHeader, keyIdOf, missingKeyMessage, NONCE_BYTES, TAG_BYTES } from '../../core/values/key-header.ts'
import { type ScanContext, scanStoredValues, type ValueGroup } from './stored-values.ts'

/** Options of `reencrypt()`. */
export interface ReencryptOptions {
  /** Only counts the values. Default: false. */
  readonly dryRun?: boolean
}

/** The result of `reencrypt()`. */
export interface Reencrypted {
  /** Number of values that this call has re-encrypted. */
  readonly reencrypted: number
  /** Number of values that still use the old key. */
  readonly remaining: number
  /** Where the store has remaining values that the key does not decrypt, for up to 20 of them. */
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
    const pass = new Pass(codec, keyId, !isDryRun && number <= WRITING_PASSES_MAX)
    for await (const page of scanStoredValues(context)) {
      for (let start = 0; start < page.length; start += CONCURRENT_SWAPS)
        await Promise.all(page.slice(start, start + CONCURRENT_SWAPS).map((group) => pass.visit(group)))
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
    private readonly keyId: string,
    private readonly mayWrite: boolean,
  ) {}

  async visit(group: ValueGroup): Promise<void> {
    const replacements = group.values.map((value) => this.replacementOf(value, group))
    const count = replacements.filter((value, index) => value !== group.values[index]).length
    if (count === 0) return
    this.hasTriedToWrite = true
    if (await group.swap(replacements)) this.reencrypted += count
  }

  private replacementOf(value: Uint8Array, { location }: ValueGroup): Uint8Array {
    if (!isWrapped(value) || keyIdOf(value.subarray(2)) !== this.keyId) return value
    const plain = unwrapPayload(value, this.codec)
    if (this.mayWrite && !isWrapped(plain)) return wrapPayload(plain, this.codec) as Uint8Array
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
