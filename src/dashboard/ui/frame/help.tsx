/** The global keyboard shortcuts, and the dialog that lists all active shortcuts. */

import { activeShortcuts, type Shortcuts, selectRow, stepRow, useShortcuts } from '../keys.ts'
import { openDialog } from '../parts/dialog.tsx'
import { BASE, isLive } from '../requests.ts'
import { go } from '../routes.ts'
import { SCREENS } from '../screens.ts'
import { shortcuts } from '../settings.ts'

/** Goes back in the history. If the page was opened directly, goes to the parent screen instead. */
function back(): void {
  const parent = location.pathname.slice(BASE.length).split('/').slice(0, 2).join('/')
  if (history.length > 1) history.back()
  else go(parent)
}

const KEYS: Shortcuts = {
  '/': { description: 'Search', run: () => document.querySelector<HTMLElement>('.search input')?.focus() },
  '?': { description: 'Show keyboard shortcuts', run: showShortcuts },
  '.': {
    description: 'Turn live updates on or off',
    run: () => {
      isLive.value = !isLive.value
    },
  },
  j: { description: 'Next row', run: () => stepRow(1) },
  k: { description: 'Previous row', run: () => stepRow(-1) },
  x: { description: 'Select row', run: selectRow },
  Escape: { description: 'Back', run: back },
  ...Object.fromEntries(
    SCREENS.flatMap(({ path, nav }) =>
      nav === undefined ? [] : [[`g ${nav.letter}`, { description: nav.name, run: () => go(path) }]],
    ),
  ),
}

export const useGlobalShortcuts = (): void => useShortcuts(KEYS)

export function showShortcuts(): void {
  openDialog({
    title: 'Keyboard shortcuts',
    body: (
      <>
        <dl class="keys">
          {Object.entries(activeShortcuts()).map(([key, { description }]) => (
            <div key={key}>
              <dt>
                {key.split(' ').map((each) => (
                  <kbd key={each}>{each === 'Escape' ? 'Esc' : each}</kbd>
                ))}
              </dt>
              <dd>{description}</dd>
            </div>
          ))}
        </dl>
        <label class="checkbox">
          <input
            type="checkbox"
            checked={shortcuts.value === 'on'}
            onChange={(event) => (shortcuts.value = event.currentTarget.checked ? 'on' : 'off')}
          />
          Enable single-key shortcuts
        </label>
      </>
    ),
  })
}
