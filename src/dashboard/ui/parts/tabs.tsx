/** An accessible tab list. The left and right arrow keys switch tabs, and the URL names the open one. */

import { useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { useId } from 'preact/hooks'

export interface Tab {
  readonly name: string
  readonly label: string
  readonly panel: ComponentChildren
}

const ARROW_DIRECTIONS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowLeft: -1 }

export function Tabs({ label, tabs }: { label: string; tabs: readonly Tab[] }) {
  const selected = useSignal(new URLSearchParams(location.search).get('tab'))
  const { name: open, panel } = tabs.find(({ name }) => name === selected.value) ?? tabs[0] ?? {}
  const id = useId()
  const select = (name: string): void => {
    selected.value = name
    // This is no navigation, so Back still leaves the page.
    history.replaceState(history.state, '', `${location.pathname}?tab=${name}`)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = ARROW_DIRECTIONS[event.key]
    if (direction === undefined) return
    event.preventDefault()
    const openIndex = tabs.findIndex(({ name }) => name === open)
    const next = tabs[(openIndex + direction + tabs.length) % tabs.length]
    if (next === undefined) return
    select(next.name)
    document.getElementById(`${id}-${next.name}`)?.focus()
  }
  return (
    <section class="tabs">
      <div role="tablist" aria-label={label} onKeyDown={onKeyDown}>
        {tabs.map(({ name, label: text }) => (
          <button
            key={name}
            id={`${id}-${name}`}
            type="button"
            role="tab"
            aria-selected={name === open}
            aria-controls={`${id}-panel`}
            tabIndex={name === open ? 0 : -1}
            onClick={() => select(name)}
          >
            {text}
          </button>
        ))}
      </div>
      <div id={`${id}-panel`} role="tabpanel" aria-labelledby={`${id}-${open}`}>
        {panel}
      </div>
    </section>
  )
}
