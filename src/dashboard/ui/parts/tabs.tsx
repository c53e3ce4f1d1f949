/** An accessible tab list. The left and right arrow keys switch tabs. */
import type { ComponentChildren } from 'preact'
import { useId } from 'preact/hooks'

export interface Tab<Name extends string> {
  readonly name: Name
  readonly label: ComponentChildren
}

export interface TabsProps<Name extends string> {
  readonly label: string
  readonly tabs: readonly Tab<Name>[]
  readonly open: Name
  readonly onOpen: (name: Name) => void
  readonly children: ComponentChildren
}

const ARROW_DIRECTIONS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowLeft: -1 }

export function Tabs<Name extends string>({ label, tabs, open, onOpen, children }: TabsProps<Name>) {
  const id = useId()
  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = ARROW_DIRECTIONS[event.key]
    if (direction === undefined) return
    event.preventDefault()
    const openIndex = tabs.findIndex(({ name }) => name === open)
    const next = tabs[(openIndex + direction + tabs.length) % tabs.length]
    if (next === undefined) return
    onOpen(next.name)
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
            onClick={() => onOpen(name)}
          >
            {text}
          </button>
        ))}
      </div>
      <div id={`${id}-panel`} role="tabpanel" aria-labelledby={`${id}-${open}`}>
        {children}
      </div>
    </section>
  )
}
