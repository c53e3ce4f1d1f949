/** The global keyboard shortcuts. */

import { focusAdjacentRow, type Shortcuts, selectRow, useShortcuts } from '../keys.ts'
import { showError } from '../parts/toast.tsx'
import { BASE, toggleLive } from '../requests.ts'
import { navigate } from '../routes.ts'
import { loadOptional } from '../screens/load-optional.ts'
import { SCREENS } from '../screens.ts'

/** Opens the previous page. If the page was opened directly, goes to the parent screen instead. */
function goBack(): void {
  const parent = location.pathname.slice(BASE.length).split('/').slice(0, 2).join('/')
  if (history.length > 1) history.back()
  else navigate(parent)
}

const GLOBAL_SHORTCUTS: Shortcuts = {
  '/': { description: 'Search', run: () => document.querySelector<HTMLElement>('.search input')?.focus() },
  '?': { description: 'Show keyboard shortcuts', run: showShortcuts },
  '.': { description: 'Turn live updates on or off', run: toggleLive },
  j: { description: 'Next row', run: () => focusAdjacentRow(1) },
  k: { description: 'Previous row', run: () => focusAdjacentRow(-1) },
  x: { description: 'Select row', run: selectRow },
  Escape: { description: 'Back', run: goBack },
  ...Object.fromEntries(
    SCREENS.flatMap(({ path, nav }) =>
      nav === undefined ? [] : [[`g ${nav.letter}`, { description: nav.name, run: () => navigate(path) }]],
    ),
  ),
}

export const useGlobalShortcuts = (): void => useShortcuts(GLOBAL_SHORTCUTS)

export function showShortcuts(): void {
  loadOptional().then(({ openShortcutsDialog }) => openShortcutsDialog(), showError)
}
