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
let sequenceStart = { key: '', at: 0 }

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

const isTextField = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  target.matches('input:not([type=checkbox], [type=radio]), textarea, select, [contenteditable]')

addEventListener('keydown', (event) => {
  const { key, ctrlKey, metaKey, altKey, target } = event
  if (ctrlKey || metaKey || altKey || event.defaultPrevented || isTextField(target)) return
  if (document.querySelector('dialog[open], :popover-open') !== null) return
  if (key.length === 1 && key !== '/' && shortcuts.value === 'off') return
  const active = activeShortcuts()
  const isSecondKey = sequenceStart.key !== '' && event.timeStamp - sequenceStart.at < SEQUENCE_TIMEOUT_MS
  const shortcut = (isSecondKey ? active[`${sequenceStart.key} ${key}`] : undefined) ?? active[key]
  sequenceStart = { key: key === 'g' ? key : '', at: event.timeStamp }
  if (shortcut === undefined) return
  event.preventDefault()
  shortcut.run()
})

/** Moves the focus to the link of the next or previous row. */
export function focusAdjacentRow(direction: 1 | -1): void {
  const rows = [...document.querySelectorAll<HTMLElement>('main .row-link')]
  const currentIndex = rows.findIndex((row) => row.closest('tr, li')?.contains(document.activeElement))
  const startIndex = direction === 1 ? 0 : rows.length - 1
  const next = rows[currentIndex === -1 ? startIndex : currentIndex + direction]
  next?.focus()
  next?.scrollIntoView({ block: 'nearest' })
}

/** Toggles the checkbox of the focused row. */
export const selectRow = (): void =>
  document.activeElement?.closest('tr')?.querySelector<HTMLElement>('input[type=checkbox]')?.click()
