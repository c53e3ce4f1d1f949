/** The dashboard's buttons. */
import { useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { Icon, type IconName } from './icon.tsx'

export interface ButtonProps {
  readonly label: string
  readonly run: () => unknown
  /** Called with the error if `run` throws. */
  readonly onError: (error: unknown) => void
  /** `main` marks the primary action, and `danger` marks a destructive one. */
  readonly kind?: 'plain' | 'main' | 'danger' | undefined
  readonly icon?: IconName | undefined
  readonly isDisabled?: boolean | undefined
  /** The object of the action, appended to the label for screen readers: "Resume mail". */
  readonly about?: string | undefined
  /** Enter in a field of the surrounding form clicks a `submit` button. */
  readonly type?: 'button' | 'submit'
}

/** Two taps or key presses within this time count as one, however fast the server responds. */
const REPEAT_MS = 500

// A held Enter key would otherwise open a dialog, confirm it, and press the button that gets the focus next.
addEventListener('keydown', (event) => {
  if (event.repeat && event.key === 'Enter' && !(event.target instanceof HTMLTextAreaElement)) event.preventDefault()
})

/** A button for actions. A repeated click runs the action once. */
export function Button({ label, run, onError, kind = 'plain', icon, isDisabled, about, type = 'button' }: ButtonProps) {
  const isBusy = useSignal(false)
  const onClick = async ({ detail: clickCount }: MouseEvent): Promise<void> => {
    // The first click of a double click may have hit another button, which this one has replaced.
    if (isBusy.peek() || clickCount > 1) return
    const startedAt = performance.now()
    try {
      const request = run()
      if (!(request instanceof Promise)) return
      isBusy.value = true
      await request
    } catch (error) {
      onError(error)
    }
    setTimeout(() => (isBusy.value = false), startedAt + REPEAT_MS - performance.now())
  }
  return (
    <button
      type={type}
      class={`button is-${kind}`}
      disabled={isDisabled}
      aria-busy={isBusy.value}
      aria-disabled={isBusy.value}
      aria-label={about && `${label} ${about}`}
      onClick={(event) => void onClick(event)}
    >
      {icon && <Icon name={icon} />}
      {label}
    </button>
  )
}

interface ViewButtonProps {
  readonly label: ComponentChildren
  readonly run: () => void
  /** Makes the button a toggle. */
  readonly isPressed?: boolean
  readonly isDisabled?: boolean
}

/** A button that only changes the view, so every click counts. */
export const ViewButton = ({ label, run, isPressed, isDisabled }: ViewButtonProps) => (
  <button type="button" class="button is-plain" aria-pressed={isPressed} disabled={isDisabled} onClick={run}>
    {label}
  </button>
)
