/** Focuses the screen's content. Scrolling to it would hide its heading behind the sticky header. */
export const focusMain = (): void => document.querySelector('main')?.focus({ preventScroll: true })
