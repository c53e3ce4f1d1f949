/**
 * Keyboard shortcuts: single keys, or `g` followed by a letter. Mounted components register their shortcuts, and `?`
 * lists them.
 */
import { useEffect } from 'preact/hooks'
import { shortcuts } from './settings.ts'

export interface Shortcut {
  readonly description: string
  readonly run: () => void
}

/** Shortcuts by key, such as `r`, `/` or `Escape`. A sequence of two keys is written as `g q`. */
export type Shortcuts = Readonly<Record<string, Shortcut>>

const SEQUENCE_TIMEOUT_MS = 1_500

/** Later registrations override earlier ones. */
const registered: Shortcuts[] = []
let first = { key: '', at: 0 }

/** Returns all active shortcuts. */
export const activeShortcuts = (): Shortcuts => Object.assign({}, ...registered)

/** Registers shortcuts for as long as the component is mounted. */
export function useShortcuts(keys: Shortcuts): void {
  useEffect(() => {
    registered.push(keys)
    return () => {
      registered.splice(registered.indexOf(keys), 1)
    }
  })
}

const isField = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  target.matches('input:not([type=checkbox], [type=radio]), textarea, select, [contenteditable]')

addEventListener('keydown', (event) => {
  const { key, ctrlKey, metaKey, altKey, target } = event
  if (ctrlKey || metaKey || altKey || event.defaultPrevented || isField(target)) return
  if (document.querySelector('dialog[open], :popover-open') !== null) return
  if (key.length === 1 && key !== '/' && shortcuts.value === 'off') return
  const known = activeShortcuts()
  const isSecond = first.key !== '' && event.timeStamp - first.at < SEQUENCE_TIMEOUT_MS
  const found = (isSecond ? known[`${first.key} ${key}`] : undefined) ?? known[key]
  first = { key: key === 'g' ? key : '', at: event.timeStamp }
  if (found === undefined) return
  event.preventDefault()
  found.run()
})

/** Moves the focus to the link of the next or previous row. */
export function stepRow(by: 1 | -1): void {
  const rows = [...document.querySelectorAll<HTMLElement>('main .row-link')]
  const at = rows.findIndex((row) => row.closest('tr')?.contains(document.activeElement))
  const next = rows[at === -1 ? (by === 1 ? 0 : rows.length - 1) : at + by]
  next?.focus()
  next?.scrollIntoView({ block: 'nearest' })
}

/** Toggles the checkbox of the focused row. */
export const selectRow = (): void =>
  document.activeElement?.closest('tr')?.querySelector<HTMLElement>('input[type=checkbox]')?.click()
