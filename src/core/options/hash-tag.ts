/** Accepts queue names that contain a Redis hash tag. */

const HASH_TAGGED = /^([\w.-]{0,128})\{([\w.-]{1,128})\}([\w.-]{0,128})$/

/**
 * Turns `{mail}` into `mail`, and leaves any other value for the caller to validate. BullMQ needs such a hash tag on
 * Redis Cluster. Holdfast tags its keys itself, and stored braces would break those tags.
 */
export function withoutBraces<Value>(queue: Value): Value | string {
  return typeof queue === 'string' ? queue.replace(HASH_TAGGED, '$1$2$3') : queue
}
