/** A dropdown menu built on the Popover API. The browser closes it on Escape or on a click outside. */
import type { ComponentChildren } from 'preact'
import { useId, useRef } from 'preact/hooks'

export interface Choice {
  readonly label: ComponentChildren
  readonly run: () => void
  /** Marks the current choice in a single-select menu. */
  readonly isSelected?: boolean
  readonly isDestructive?: boolean
}

export function Menu({
  label,
  name,
  choices,
}: {
  label: ComponentChildren
  name?: string
  choices: readonly Choice[]
}) {
  const id = useId()
  const button = useRef<HTMLButtonElement>(null)
  const list = useRef<HTMLDivElement>(null)
  /** Positions the menu below the button, or above it if it would leave the viewport. */
  const position = (): void => {
    const [from, menu] = [button.current?.getBoundingClientRect(), list.current]
    if (from === undefined || menu === null) return
    menu.style.left = `${Math.max(8, Math.min(from.left, innerWidth - menu.offsetWidth - 8))}px`
    const below = from.bottom + 4
    menu.style.top = `${below + menu.offsetHeight > innerHeight ? Math.max(8, from.top - menu.offsetHeight - 4) : below}px`
  }
  return (
    <>
      <button ref={button} type="button" class="button is-plain" popovertarget={id} aria-label={name}>
        {label}
      </button>
      <div ref={list} id={id} popover="auto" class="menu" onToggle={position}>
        {choices.map(({ label: text, run, isSelected, isDestructive }, index) => (
          <button
            key={index}
            type="button"
            class={isDestructive ? 'is-danger' : undefined}
            aria-pressed={isSelected}
            onClick={() => {
              list.current?.hidePopover()
              run()
            }}
          >
            {text}
          </button>
        ))}
      </div>
    </>
  )
}
