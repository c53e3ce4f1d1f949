/** The modal dialog. It describes an action and runs it only after the user confirms. */

import { signal, useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { useId, useLayoutEffect, useRef } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { focusMain } from '../focus.ts'
import { Button, ViewButton } from './button.tsx'
import { TextField } from './form.tsx'
import { showError } from './toast.tsx'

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

/** The page on which the user last clicked or typed. */
let actedOn = location.href
for (const type of ['click', 'keydown']) addEventListener(type, () => (actedOn = location.href), { capture: true })

/** A dialog belongs to its page. It does not open if the user has navigated away while its content was loading. */
export function openDialog(options: DialogOptions): void {
  if (actedOn === location.href) current.value = options
}

export function Dialog() {
  const { url } = useLocation()
  useLayoutEffect(() => {
    current.value = null
  }, [url])
  const options = current.value
  return options && <OpenDialog key={options.title} options={options} />
}

/** Shows the dialog, and returns a function that closes it. Closing returns the focus to the button that opened it. */
function showModal(dialog: HTMLDialogElement): () => void {
  dialog.showModal()
  // The browser would focus a link in the text, and Enter would follow it.
  dialog.querySelector<HTMLElement>('input, select, textarea, footer button')?.focus()
  return () => {
    dialog.close()
    if (document.activeElement === document.body || dialog.contains(document.activeElement)) focusMain()
  }
}

/** Enter can submit a long form while its end is out of view. */
const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' })

/** `1,200` and `1 200` both confirm `1200`. */
const withoutGaps = (text: string): string => text.replace(/[\s,]/g, '')

function OpenDialog({ options }: { options: DialogOptions }) {
  const { title, body, label, isDestructive = false, confirmationText, run } = options
  const dialog = useRef<HTMLDialogElement>(null)
  const headingId = useId()
  const typedText = useSignal('')
  const errorMessage = useSignal<string | null>(null)
  useLayoutEffect(() => (dialog.current === null ? undefined : showModal(dialog.current)), [])
  // A request can outlast its dialog. It must then neither close the next dialog nor lose its error.
  const isOpen = (): boolean => current.peek() === options
  const close = (): void => {
    if (isOpen()) current.value = null
  }
  const onError = (error: unknown): void => {
    if (isOpen()) errorMessage.value = error instanceof Error ? error.message : String(error)
    else showError(error)
  }
  const confirm = async (): Promise<void> => {
    errorMessage.value = null
    await run?.()
    close()
  }
  const prompt = (
    <>
      Type <b>{confirmationText}</b> to confirm
    </>
  )
  return (
    <dialog ref={dialog} aria-labelledby={headingId} onClose={close}>
      <form onSubmit={(event) => event.preventDefault()}>
        <h2 id={headingId}>{title}</h2>
        <div class="dialog-body">{body}</div>
        {confirmationText !== undefined && <TextField label={prompt} text={typedText} autocomplete="off" />}
        {errorMessage.value && (
          <p ref={reveal} class="error-text" role="alert">
            {errorMessage.value}
          </p>
        )}
        <footer>
          <ViewButton label={label === undefined ? 'Close' : 'Go back'} run={close} />
          {label !== undefined && (
            <Button
              type="submit"
              label={label}
              kind={isDestructive ? 'danger' : 'main'}
              isDisabled={
                confirmationText !== undefined && withoutGaps(typedText.value) !== withoutGaps(confirmationText)
              }
              run={confirm}
              onError={onError}
            />
          )}
        </footer>
      </form>
    </dialog>
  )
}
