/** The modal dialog. It describes an action and runs it only after the user confirms. */

import { signal, useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { useEffect, useId, useRef } from 'preact/hooks'
import { Button, ViewButton } from './button.tsx'
import { TextField } from './form.tsx'

export interface DialogOptions {
  readonly title: string
  /** Text and form fields. The caller keeps the field values in its own signals. */
  readonly body: ComponentChildren
  /** The label of the confirm button, such as `Cancel 341 jobs`. If omitted, the dialog is informational. */
  readonly label?: string
  readonly isDestructive?: boolean
  /** Text that the user must type to enable the confirm button, such as the number of jobs to cancel. */
  readonly confirmationText?: string
  /** Runs on confirmation. If it throws, the dialog stays open and shows the error. */
  readonly run?: () => Promise<unknown>
}

const current = signal<DialogOptions | null>(null)

export const openDialog = (options: DialogOptions): void => {
  current.value = options
}

const closeDialog = (): void => {
  current.value = null
}

export function Dialog() {
  const options = current.value
  return options && <OpenDialog key={options.title} {...options} />
}

/** `1,200` and `1 200` both confirm `1200`. */
const withoutGaps = (text: string): string => text.replace(/[\s,]/g, '')

function OpenDialog({ title, body, label, isDestructive = false, confirmationText, run }: DialogOptions) {
  const dialog = useRef<HTMLDialogElement>(null)
  const headingId = useId()
  const typedText = useSignal('')
  const errorMessage = useSignal<string | null>(null)
  useEffect(() => dialog.current?.showModal(), [])
  const confirm = async (): Promise<void> => {
    errorMessage.value = null
    await run?.()
    closeDialog()
  }
  const prompt = (
    <>
      Type <b>{confirmationText}</b> to confirm
    </>
  )
  return (
    <dialog ref={dialog} aria-labelledby={headingId} onClose={closeDialog}>
      <h2 id={headingId}>{title}</h2>
      <div class="dialog-body">{body}</div>
      {confirmationText !== undefined && <TextField label={prompt} text={typedText} autocomplete="off" />}
      {errorMessage.value && (
        <p class="error-text" role="alert">
          {errorMessage.value}
        </p>
      )}
      <footer>
        <ViewButton label={label === undefined ? 'Close' : 'Go back'} run={() => dialog.current?.close()} />
        {label !== undefined && (
          <Button
            label={label}
            kind={isDestructive ? 'danger' : 'main'}
            isDisabled={
              confirmationText !== undefined && withoutGaps(typedText.value) !== withoutGaps(confirmationText)
            }
            run={confirm}
            onError={(error) => (errorMessage.value = error instanceof Error ? error.message : String(error))}
          />
        )}
      </footer>
    </dialog>
  )
}
