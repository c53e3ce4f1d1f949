/** The one dialog of the page: it says what will happen to how many, and does it only when that is confirmed. */
import { signal, useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { useEffect, useId, useRef } from 'preact/hooks'
import { Button } from './button.tsx'

export interface Question {
  readonly title: string
  /** Sentences and fields. Fields keep their values in signals of who asks. */
  readonly body: ComponentChildren
  /** On the button, as a verb: `Cancel 341 jobs`. Absent: there is nothing to do but to read. */
  readonly label?: string
  readonly isSuspect?: boolean
  /** Must be typed in first, such as the number of jobs that are cancelled. */
  readonly typed?: string
  /** What it throws is shown in the dialog, which stays open then. */
  readonly does?: () => Promise<unknown>
}

const question = signal<Question | null>(null)

export const openDialog = (asked: Question): void => {
  question.value = asked
}

export const closeDialog = (): void => {
  question.value = null
}

export function Dialog() {
  const asked = question.value
  return asked && <Opened key={asked.title} {...asked} />
}

function Opened({ title, body, label, isSuspect = false, typed, does }: Question) {
  const dialog = useRef<HTMLDialogElement>(null)
  const heading = useId()
  const text = useSignal('')
  const problem = useSignal<string | null>(null)
  useEffect(() => dialog.current?.showModal(), [])
  const confirm = async (): Promise<void> => {
    problem.value = null
    await does?.()
    closeDialog()
  }
  return (
    <dialog ref={dialog} aria-labelledby={heading} onClose={closeDialog}>
      <h2 id={heading}>{title}</h2>
      <div class="dialog-body">{body}</div>
      {typed !== undefined && (
        <label class="field">
          <span>
            Type <b>{typed}</b> to confirm
          </span>
          <input autocomplete="off" value={text.value} onInput={(event) => (text.value = event.currentTarget.value)} />
        </label>
      )}
      {problem.value && (
        <p class="error-text" role="alert">
          {problem.value}
        </p>
      )}
      <footer>
        <button type="button" class="button is-plain" onClick={() => dialog.current?.close()}>
          {label === undefined ? 'Close' : 'Leave it'}
        </button>
        {label !== undefined && (
          <Button
            label={label}
            kind={isSuspect ? 'danger' : 'main'}
            isOff={typed !== undefined && text.value.replace(/[\s,]/g, '') !== typed.replace(/[\s,]/g, '')}
            does={confirm}
            onError={(error) => (problem.value = error instanceof Error ? error.message : String(error))}
          />
        )}
      </footer>
    </dialog>
  )
}
