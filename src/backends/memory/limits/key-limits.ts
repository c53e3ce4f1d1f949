/** The overrides, pauses and token buckets of the concurrency keys of one queue in the memory store. */
import type { KeyChange, KeyOverride, KeyUsage, Pause, QueueLimits, RateLimit } from '../../protocol/index.ts'
import { type Bucket, bucketUnder, FULL_BUCKET, nextTokenInMs, taken, tokensAt } from '../../shared/limits.ts'
import { pauseAfter, pauseAt } from './pause.ts'

export type KeyBlock = Pick<KeyUsage, 'blockedBy' | 'blockedForMs'>

const NO_OVERRIDE: KeyOverride = { maxInFlight: null, rate: null, weight: null }
const NOT_BLOCKED: KeyBlock = { blockedBy: null, blockedForMs: null }
const AT_LIMIT: KeyBlock = { blockedBy: 'maxInFlight', blockedForMs: null }

export class KeyLimits {
  private readonly overrides = new Map<string, KeyOverride>()
  private readonly pauses = new Map<string, Pause>()
  /** Each bucket is stored with its rate, because a key whose rate has changed starts with a full bucket. */
  private readonly buckets = new Map<string, { readonly rate: RateLimit; readonly bucket: Bucket }>()

  constructor(private readonly queue: { readonly limits: QueueLimits }) {}

  get hasOverrides(): boolean {
    return this.overrides.size > 0
  }

  /** True if no key has an override or a pause. */
  get isEmpty(): boolean {
    return this.overrides.size === 0 && this.pauses.size === 0
  }

  get size(): number {
    return this.overrides.size + this.pauses.size + this.buckets.size
  }

  change(change: KeyChange, now: number): void {
    const before = this.overrides.get(change.key) ?? NO_OVERRIDE
    const { key, maxInFlight = before.maxInFlight, rate = before.rate, weight = before.weight } = change
    if (maxInFlight === null && rate === null && weight === null) this.overrides.delete(key)
    else this.overrides.set(key, { maxInFlight, rate, weight })
    const pause = pauseAfter(this.pauses.get(key) ?? null, change, now)
    if (pause === null) this.pauses.delete(key)
    else this.pauses.set(key, pause)
  }

  settingsOf(key: string, now: number): Pick<KeyUsage, 'pause' | 'override'> {
    return { pause: pauseAt(this.pauses.get(key) ?? null, now), override: this.overrides.get(key) ?? null }
  }

  /** Returns the keys that have an override or a pause. A key may appear twice. */
  configuredKeys(now: number): readonly string[] {
    const paused = [...this.pauses].filter(([, pause]) => pauseAt(pause, now) !== null)
    return [...this.overrides.keys(), ...paused.map(([key]) => key)]
  }

  weightOf(key: string): number {
    return this.overrides.get(key)?.weight ?? 1
  }

  isFull(key: string, running: number): boolean {
    const max = this.overrides.get(key)?.maxInFlight ?? this.queue.limits.maxPerKey
    return max !== null && running >= max
  }

  blockOf(key: string, running: number, now: number): KeyBlock {
    const pause = pauseAt(this.pauses.get(key) ?? null, now)
    // @guard memory-claim-skips-paused-key
    if (pause !== null)
      return { blockedBy: 'paused', blockedForMs: pause.until === undefined ? null : pause.until - now }
    if (this.isFull(key, running)) return AT_LIMIT
    const rate = this.rateOf(key)
    const waitMs = rate === null ? 0 : nextTokenInMs(rate, this.bucketOf(key, rate), now)
    return waitMs === 0 ? NOT_BLOCKED : { blockedBy: 'rate', blockedForMs: waitMs }
  }

  /** Takes a token if the key has a rate limit. */
  started(key: string, now: number): void {
    const rate = this.rateOf(key)
    // @guard memory-start-takes-key-token
    if (rate !== null) this.buckets.set(key, { rate, bucket: taken(rate, this.bucketOf(key, rate), now, 1) })
  }

  /** Removes the pauses that have ended and the buckets that are full. */
  prune(now: number): void {
    for (const [key, pause] of this.pauses) if (pauseAt(pause, now) === null) this.pauses.delete(key)
    for (const key of this.buckets.keys()) {
      const rate = this.rateOf(key)
      if (rate === null || tokensAt(rate, this.bucketOf(key, rate), now) >= rate.burst) this.buckets.delete(key)
    }
  }

  private rateOf(key: string): RateLimit | null {
    return this.overrides.get(key)?.rate ?? this.queue.limits.ratePerKey ?? null
  }

  private bucketOf(key: string, rate: RateLimit): Bucket {
    const stored = this.buckets.get(key)
    return stored === undefined ? FULL_BUCKET : bucketUnder(stored.rate, rate, stored.bucket)
  }
}
