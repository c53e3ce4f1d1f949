/** Short words about what was just done, with Undo where there is one. What went wrong stays until it is closed. */
import { signal } from '@preact/signals'
import { Button } from './button.tsx'
import { Icon } from './icon.tsx'

interface Toast {
  readonly id: number
  readonly text: string
  readonly isBad: boolean
  readonly undo: (() => Promise<unknown>) | null
}

const SHOWN_MS = 8_000

const toasts = signal<readonly Toast[]>([])
let last = 0

const close = (id: number): void => {
  toasts.value = toasts.value.filter((toast) => toast.id !== id)
}

export function tell(
  text: string,
  { isBad = false, undo }: { isBad?: boolean; undo?: () => Promise<unknown> } = {},
): void {
  last += 1
  const id = last
  toasts.value = [
    ...toasts.value.filter((toast) => toast.text !== text),
    { id, text, isBad, undo: undo ?? null },
  ].slice(-3)
  if (!isBad) setTimeout(() => close(id), SHOWN_MS)
}

export const tellError = (error: unknown): void =>
  tell(error instanceof Error ? error.message : String(error), { isBad: true })

export function Toasts() {
  return (
    <div class="toasts" role="status">
      {toasts.value.map(({ id, text, isBad, undo }) => (
        <p key={id} class={isBad ? 'toast is-bad' : 'toast'}>
          <Icon name={isBad ? 'warn' : 'check'} />
          <span>{text}</span>
          {undo !== null && <Button label="Undo" does={() => undo().then(() => close(id))} onError={tellError} />}
          <button type="button" class="bare" aria-label="Close" onClick={() => close(id)}>
            <Icon name="close" />
          </button>
        </p>
      ))}
    </div>
  )
}
