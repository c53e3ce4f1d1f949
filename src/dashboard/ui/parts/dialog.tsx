/** The modal dialog. It describes an action and runs it only after the user confirms. */
import { signal, useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { useEffect, useId, useRef } from 'preact/hooks'
import { Button } from './button.tsx'

export interface DialogOptions {
  readonly title: string
  /** Text and form fields. The caller keeps the field values in its own signals. */
  readonly body: ComponentChildren
  /** The label of the confirm button, such as `Cancel 341 jobs`. If omitted, the dialog is informational. */
  readonly label?: string
  readonly isDestructive?: boolean
  /** Text that the user must type to enable the confirm button, such as the number of jobs to cancel. */
  readonly typed?: string
  /** Runs on confirmation. If it throws, the dialog stays open and shows the error. */
  readonly run?: () => Promise<unknown>
}

const current = signal<DialogOptions | null>(null)

export const openDialog = (options: DialogOptions): void => {
  current.value = options
}

export const closeDialog = (): void => {
  current.value = null
}

export function Dialog() {
  const options = current.value
  return options && <OpenDialog key={options.title} {...options} />
}

function OpenDialog({ title, body, label, isDestructive = false, typed, run }: DialogOptions) {
  const dialog = useRef<HTMLDialogElement>(null)
  const heading = useId()
  const text = useSignal('')
  const problem = useSignal<string | null>(null)
  useEffect(() => dialog.current?.showModal(), [])
  const confirm = async (): Promise<void> => {
    problem.value = null
    await run?.()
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
          {label === undefined ? 'Close' : 'Go back'}
        </button>
        {label !== undefined && (
          <Button
            label={label}
            kind={isDestructive ? 'danger' : 'main'}
            isDisabled={typed !== undefined && text.value.replace(/[\s,]/g, '') !== typed.replace(/[\s,]/g, '')}
            run={confirm}
            onError={(error) => (problem.value = error instanceof Error ? error.message : String(error))}
          />
        )}
      </footer>
    </dialog>
  )
}
