/**
 * Derives the idempotency keys of `enqueue --jsonl`. Stored jobs hold these keys, so a change to the format would make
 * a repeated import duplicate its jobs.
 */
import { createHash } from 'node:crypto'
import { isPlain } from '../../core/values/json-value.ts'
import { UsageError } from './arguments.ts'
import { DEPTH_MAX } from './json.ts'

function sortFields(value: unknown, depth = 0): unknown {
  if (depth > DEPTH_MAX) return null
  if (Array.isArray(value)) return value.map((item) => sortFields(item, depth + 1))
  if (!isPlain(value)) return value
  const names = Object.keys(value).sort()
  return Object.fromEntries(names.map((name) => [name, sortFields(value[name], depth + 1)]))
}

/**
 * Returns a function to call with the parsed value of each line, in order. A key depends neither on how the file was
 * saved nor on the line number, which changes when the user sends only the rest of the file.
 */
export function lineKeys(importKey: string): (value: unknown) => string {
  if (importKey === '') throw new UsageError('--idempotency-key: is empty; pass a name for this import')
  const occurrences = new Map<string, number>()
  return (value) => {
    const hash = createHash('sha256')
      .update(JSON.stringify([importKey, sortFields(value)]))
      .digest('base64url')
    const occurrence = (occurrences.get(hash) ?? 0) + 1
    occurrences.set(hash, occurrence)
    return `jsonl:${hash}:${occurrence}`
  }
}
