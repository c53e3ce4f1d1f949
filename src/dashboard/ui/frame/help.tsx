/** Keys that work on every screen, and the list of all that work here. */

import { type Keys, knownKeys, stepRow, tickRow, useKeys } from '../keys.ts'
import { openDialog } from '../parts/dialog.tsx'
import { BASE, isLive } from '../requests.ts'
import { go } from '../routes.ts'
import { SCREENS } from '../screens.ts'
import { letters } from '../settings.ts'

/** To where the viewer came from, or to what this is a part of when they came by its address. */
function back(): void {
  const above = location.pathname.slice(BASE.length).split('/').slice(0, 2).join('/')
  if (history.length > 1) history.back()
  else go(above)
}

const KEYS: Keys = {
  '/': { says: 'search', does: () => document.querySelector<HTMLElement>('.search input')?.focus() },
  '?': { says: 'this list', does: showKeys },
  '.': {
    says: 'freeze the page, or go on',
    does: () => {
      isLive.value = !isLive.value
    },
  },
  j: { says: 'next row', does: () => stepRow(1) },
  k: { says: 'row before', does: () => stepRow(-1) },
  x: { says: 'tick the row', does: tickRow },
  Escape: { says: 'back', does: back },
  ...Object.fromEntries(
    SCREENS.flatMap(({ path, nav }) =>
      nav === undefined ? [] : [[`g ${nav.letter}`, { says: nav.name, does: () => go(path) }]],
    ),
  ),
}

export const useGlobalKeys = (): void => useKeys(KEYS)

export function showKeys(): void {
  openDialog({
    title: 'Keys',
    body: (
      <>
        <dl class="keys">
          {Object.entries(knownKeys()).map(([key, { says }]) => (
            <div key={key}>
              <dt>
                {key.split(' ').map((each) => (
                  <kbd key={each}>{each === 'Escape' ? 'Esc' : each}</kbd>
                ))}
              </dt>
              <dd>{says}</dd>
            </div>
          ))}
        </dl>
        <label class="tick">
          <input
            type="checkbox"
            checked={letters.value === 'on'}
            onChange={(event) => (letters.value = event.currentTarget.checked ? 'on' : 'off')}
          />
          Single letters do something
        </label>
      </>
    ),
  })
}
