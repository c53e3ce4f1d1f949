/** A button that opens a short list. The browser closes it on Escape and on a press elsewhere. */
import type { ComponentChildren } from 'preact'
import { useId, useRef } from 'preact/hooks'

export interface Choice {
  readonly label: ComponentChildren
  readonly does: () => void
  /** Of a list from which one is chosen. */
  readonly isChosen?: boolean
  readonly isSuspect?: boolean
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
  /** Below the button, within the window. */
  const place = (): void => {
    const [from, own] = [button.current?.getBoundingClientRect(), list.current]
    if (from === undefined || own === null) return
    own.style.left = `${Math.max(8, Math.min(from.left, innerWidth - own.offsetWidth - 8))}px`
    const below = from.bottom + 4
    own.style.top = `${below + own.offsetHeight > innerHeight ? Math.max(8, from.top - own.offsetHeight - 4) : below}px`
  }
  return (
    <>
      <button ref={button} type="button" class="button is-plain" popovertarget={id} aria-label={name}>
        {label}
      </button>
      <div ref={list} id={id} popover="auto" class="menu" onToggle={place}>
        {choices.map(({ label: text, does, isChosen, isSuspect }, index) => (
          <button
            key={index}
            type="button"
            class={isSuspect ? 'is-danger' : undefined}
            aria-pressed={isChosen}
            onClick={() => {
              list.current?.hidePopover()
              does()
            }}
          >
            {text}
          </button>
        ))}
      </div>
    </>
  )
}
