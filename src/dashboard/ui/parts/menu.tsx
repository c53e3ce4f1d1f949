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

interface MenuProps {
  readonly label: ComponentChildren
  /** The accessible name, if the label is only an icon. */
  readonly name?: string
  readonly choices: readonly Choice[]
}

const MARGIN_PX = 8
const GAP_PX = 4

export function Menu({ label, name, choices }: MenuProps) {
  const id = useId()
  const button = useRef<HTMLButtonElement>(null)
  const list = useRef<HTMLDivElement>(null)
  /** Positions the menu below the button, or above it if it would leave the viewport. */
  const positionMenu = (): void => {
    const [anchor, menu] = [button.current?.getBoundingClientRect(), list.current]
    if (anchor === undefined || menu === null) return
    menu.style.left = `${Math.max(MARGIN_PX, Math.min(anchor.left, innerWidth - menu.offsetWidth - MARGIN_PX))}px`
    const topBelow = anchor.bottom + GAP_PX
    const topAbove = Math.max(MARGIN_PX, anchor.top - menu.offsetHeight - GAP_PX)
    menu.style.top = `${topBelow + menu.offsetHeight > innerHeight ? topAbove : topBelow}px`
  }
  return (
    <>
      <button ref={button} type="button" class="button is-plain" popovertarget={id} aria-label={name}>
        {label}
      </button>
      <div ref={list} id={id} popover="auto" class="menu" onToggle={positionMenu}>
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
