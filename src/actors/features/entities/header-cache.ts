/**
 * Every message reads and writes the whole header, which can list a thousand timers. Parsing and formatting all of them
 * each time would cost more than the rest of the message. Headers are immutable, so all workers share this cache.
 */
import { type EntityHeader, parseHeader, type StoredTimer } from '../../../rules/entities/header.ts'

const CACHED_TIMERS_MIN = 20
const CACHED_HEADERS_MAX = 16

/** The newest is first. A Map would hash each text. */
let recent: readonly { readonly text: string; readonly header: EntityHeader }[] = []
const timerTexts = new WeakMap<StoredTimer, string>()

function remember(text: string, header: EntityHeader): EntityHeader {
  if (header.timers.length >= CACHED_TIMERS_MIN) recent = [{ text, header }, ...recent.slice(0, CACHED_HEADERS_MAX - 1)]
  return header
}

export const readHeader = (text: string): EntityHeader =>
  recent.find((entry) => entry.text === text)?.header ?? remember(text, parseHeader(text))

function formatTimer(timer: StoredTimer): string {
  let text = timerTexts.get(timer)
  if (text === undefined) {
    text = JSON.stringify(timer)
    timerTexts.set(timer, text)
  }
  return text
}

export function formatHeader(header: EntityHeader): string {
  if (header.timers.length < CACHED_TIMERS_MIN) return JSON.stringify(header)
  const { timers, ...fields } = header
  const text = `${JSON.stringify(fields).slice(0, -1)},"timers":[${timers.map(formatTimer).join()}]}`
  remember(text, header)
  return text
}
