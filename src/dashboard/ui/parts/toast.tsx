/** Toasts that confirm an action, with an optional Undo button. Error toasts stay until the user closes them. */
import { signal } from '@preact/signals'
import { Button } from './button.tsx'
import { Icon } from './icon.tsx'

interface Toast {
  readonly id: number
  readonly text: string
  readonly isError: boolean
  readonly undo: (() => Promise<unknown>) | null
}

const TOASTS_MAX = 3
const SHOWN_MS = 8_000

const toasts = signal<readonly Toast[]>([])
let lastToastId = 0

const close = (id: number): void => {
  toasts.value = toasts.value.filter((toast) => toast.id !== id)
}

export function showToast(
  text: string,
  { isError = false, undo }: { isError?: boolean; undo?: () => Promise<unknown> } = {},
): void {
  lastToastId += 1
  const id = lastToastId
  const otherToasts = toasts.value.filter((toast) => toast.text !== text)
  toasts.value = [...otherToasts, { id, text, isError, undo: undo ?? null }].slice(-TOASTS_MAX)
  if (!isError) setTimeout(() => close(id), SHOWN_MS)
}

export const showError = (error: unknown): void =>
  showToast(error instanceof Error ? error.message : String(error), { isError: true })

export function Toasts() {
  return (
    <div class="toasts" role="status">
      {toasts.value.map(({ id, text, isError, undo }) => (
        <p key={id} class={isError ? 'toast is-bad' : 'toast'}>
          <Icon name={isError ? 'warn' : 'check'} />
          <span>{text}</span>
          {undo !== null && <Button label="Undo" run={() => undo().then(() => close(id))} onError={showError} />}
          <button type="button" class="bare" aria-label="Close" onClick={() => close(id)}>
            <Icon name="close" />
          </button>
        </p>
      ))}
    </div>
  )
}
