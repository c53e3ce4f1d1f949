/** Keys that do something: single letters, or `g` and a letter. Whoever is on the screen says which, so that `?` can list them. */
import { useEffect } from 'preact/hooks'
import { letters } from './settings.ts'

export interface Key {
  readonly says: string
  readonly does: () => void
}

/** By what is pressed: `r`, `/`, `Escape`, or `g l` for two after each other. */
export type Keys = Readonly<Record<string, Key>>

const TWO_WITHIN_MS = 1_500

/** Those that came last win. */
const all: Keys[] = []
let first = { key: '', at: 0 }

/** Every key that does something now. */
export const knownKeys = (): Keys => Object.assign({}, ...all)

/** The keys of what is on the screen, as long as it is there. */
export function useKeys(keys: Keys): void {
  useEffect(() => {
    all.push(keys)
    return () => {
      all.splice(all.indexOf(keys), 1)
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
  if (key.length === 1 && key !== '/' && letters.value === 'off') return
  const known = knownKeys()
  const isSecond = first.key !== '' && event.timeStamp - first.at < TWO_WITHIN_MS
  const found = (isSecond ? known[`${first.key} ${key}`] : undefined) ?? known[key]
  first = { key: key === 'g' ? key : '', at: event.timeStamp }
  if (found === undefined) return
  event.preventDefault()
  found.does()
})

/** Moves the focus to the link of the next row, or of the one before. */
export function stepRow(by: 1 | -1): void {
  const rows = [...document.querySelectorAll<HTMLElement>('main .row-link')]
  const at = rows.findIndex((row) => row.closest('tr')?.contains(document.activeElement))
  const next = rows[at === -1 ? (by === 1 ? 0 : rows.length - 1) : at + by]
  next?.focus()
  next?.scrollIntoView({ block: 'nearest' })
}

/** Ticks the row that has the focus. */
export const tickRow = (): void =>
  document.activeElement?.closest('tr')?.querySelector<HTMLElement>('input[type=checkbox]')?.click()
