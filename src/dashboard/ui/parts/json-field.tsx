/** A text area for a JSON value, and a parser that rejects text whose value would silently change. */
import type { Signal } from '@preact/signals'
import { DUPLICATE_KEY, describeChange, scanJson } from '../../../core/values/json-text.ts'

/** Moves the cursor to the start. Otherwise the browser scrolls to the end of the text. */
const moveCursorToStart = (field: HTMLTextAreaElement | null): void => field?.setSelectionRange(0, 0)

export const JsonField = ({ label, rows, text }: { label: string; rows: number; text: Signal<string> }) => (
  <label class="field">
    <span>{label}</span>
    <textarea
      ref={moveCursorToStart}
      class="code"
      rows={rows}
      spellcheck={false}
      value={text.value}
      onInput={(event) => (text.value = event.currentTarget.value)}
    />
  </label>
)

export function parseJson(text: string): unknown {
  const { changedNumber, duplicateKey } = scanJson(text, { depth: Infinity, heapBytes: Infinity })
  if (changedNumber !== null) throw new Error(`${describeChange(changedNumber.text)}.`)
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (error) {
    throw new Error(`Invalid JSON: ${error instanceof Error ? error.message : error}`)
  }
  if (duplicateKey !== null) throw new Error(`${duplicateKey}: ${DUPLICATE_KEY}.`)
  return value
}
