/** Copies a text by a press, and says so. */
import { Icon } from './icon.tsx'
import { tell } from './toast.tsx'

/** Where the page is served by plain http the browser has no clipboard for it, but copies what is selected. */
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

export function Copy({ text, what }: { text: string; what: string }) {
  const press = (): void =>
    void copy(text).then(
      () => tell(`Copied: ${what}`),
      () => tell('The browser does not let this page copy. Select the text instead.', { isBad: true }),
    )
  return (
    <button type="button" class="bare copy" aria-label={`Copy ${what}`} title={`Copy ${what}`} onClick={press}>
      <Icon name="copy" size={14} />
    </button>
  )
}
