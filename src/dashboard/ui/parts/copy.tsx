/** A button that copies a text to the clipboard and confirms it in a toast. */
import { Icon } from './icon.tsx'
import { showToast } from './toast.tsx'

/** The Clipboard API is unavailable over plain HTTP, so this falls back to copying a selection. */
async function copy(text: string): Promise<void> {
  if (navigator.clipboard !== undefined) return navigator.clipboard.writeText(text)
  const field = document.createElement('textarea')
  field.value = text
  document.body.append(field)
  field.select()
  const isCopied = document.execCommand('copy')
  field.remove()
  if (!isCopied) throw new Error('not copied')
}

export function Copy({ text, subject }: { text: string; subject: string }) {
  const onClick = (): void =>
    void copy(text).then(
      () => showToast(`Copied ${subject}.`),
      () => showToast('Could not access the clipboard. Select and copy the text manually.', { isError: true }),
    )
  return (
    <button type="button" class="bare copy" aria-label={`Copy ${subject}`} title={`Copy ${subject}`} onClick={onClick}>
      <Icon name="copy" size={14} />
    </button>
  )
}
