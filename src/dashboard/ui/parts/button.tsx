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
}

/** A button for asynchronous actions. It ignores clicks while its action runs, so that a double click acts once. */
export function Button({ label, run, onError, kind = 'plain', icon, isDisabled = false, about }: ButtonProps) {
  const isBusy = useSignal(false)
  const onClick = async (): Promise<void> => {
    if (isBusy.peek()) return
    isBusy.value = true
    try {
      await run()
    } catch (error) {
      onError(error)
    }
    isBusy.value = false
  }
  return (
    <button
      type="button"
      class={`button is-${kind}`}
      disabled={isDisabled}
      aria-busy={isBusy.value}
      aria-label={about && `${label} ${about}`}
      onClick={() => void onClick()}
    >
      {icon && <Icon name={icon} />}
      {label}
    </button>
  )
}

/** A button that only changes the view. `isPressed` makes it a toggle. */
export const ViewButton = (props: { label: ComponentChildren; run: () => void; isPressed?: boolean }) => (
  <button type="button" class="button is-plain" aria-pressed={props.isPressed} onClick={props.run}>
    {props.label}
  </button>
)
