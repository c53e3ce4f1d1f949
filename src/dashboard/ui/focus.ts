/** Focuses the screen's content. Scrolling to it would hide its heading behind the sticky header. */
export const focusMain = (): void => document.querySelector('main')?.focus({ preventScroll: true })

/** Moves the focus to the content whenever the focused element is removed. An action often removes its own button. */
export function keepFocus(): void {
  let focused: Element | null = null
  addEventListener('focusin', () => (focused = document.activeElement))
  new MutationObserver(() => {
    if (focused?.isConnected === false && document.activeElement === document.body) focusMain()
  }).observe(document.body, { childList: true, subtree: true })
}
