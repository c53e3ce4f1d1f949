/** A button that does something on the server: it locks from the press until that has ended, so that a double click acts once. */
import { useSignal } from '@preact/signals'
import { Icon, type IconName } from './icon.tsx'

export interface ButtonProps {
  readonly label: string
  readonly does: () => unknown
  /** Told what `does` threw. */
  readonly onError: (error: unknown) => void
  /** `main`: what is most likely wanted here; `danger`: it destroys something. */
  readonly kind?: 'plain' | 'main' | 'danger' | undefined
  readonly icon?: IconName | undefined
  readonly isOff?: boolean | undefined
  /** What it is about, where that is plain to the eye only: `Resume` of the queue `mail`. */
  readonly about?: string | undefined
}

export function Button({ label, does, onError, kind = 'plain', icon, isOff = false, about }: ButtonProps) {
  const isBusy = useSignal(false)
  const press = async (): Promise<void> => {
    if (isBusy.peek()) return
    isBusy.value = true
    try {
      await does()
    } catch (error) {
      onError(error)
    }
    isBusy.value = false
  }
  return (
    <button
      type="button"
      class={`button is-${kind}`}
      disabled={isOff}
      aria-busy={isBusy.value}
      aria-label={about && `${label} ${about}`}
      onClick={() => void press()}
    >
      {icon && <Icon name={icon} />}
      {label}
    </button>
  )
}
