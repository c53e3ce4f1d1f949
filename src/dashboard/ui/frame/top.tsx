/** The line on top: what store this is, the search, whether the page is live, and how it shows times and colours. */

import { second } from '../clock.ts'
import { Icon } from '../parts/icon.tsx'
import { Menu } from '../parts/menu.tsx'
import { Clock } from '../parts/time.tsx'
import { isLive, session } from '../requests.ts'
import { to } from '../routes.ts'
import { theme, zone } from '../settings.ts'
import { showKeys } from './help.tsx'
import { Search } from './search.tsx'

const THEMES = { system: 'As the system', light: 'Light', dark: 'Dark' } as const
const THEME_ICONS = { system: 'system', light: 'sun', dark: 'moon' } as const

export function Top() {
  const { value: viewer } = session
  return (
    <header class="top">
      <a class="brand" href={to('/')}>
        <b>Holdfast</b>
        {viewer && (
          <span>
            {viewer.namespace} · {viewer.store}
          </span>
        )}
      </a>
      <Search />
      <div class="tools">
        <button
          type="button"
          class="button is-plain live"
          title={isLive.value ? 'Freeze the page' : 'Go on'}
          onClick={() => {
            isLive.value = !isLive.value
          }}
        >
          <i class={isLive.value ? 'dot is-live' : 'dot'} />
          {isLive.value ? 'Live' : 'Frozen'}
        </button>
        <div class="clock">
          <Menu
            label={
              <span>
                {second.value === null ? '--:--:--' : <Clock at={second.value} />}
                {zone.value === 'UTC' && ' UTC'}
                <span class="for-ears">, choose the time zone</span>
              </span>
            }
            choices={[
              { label: 'Local time', does: () => (zone.value = 'local'), isChosen: zone.value === 'local' },
              { label: 'UTC', does: () => (zone.value = 'UTC'), isChosen: zone.value === 'UTC' },
            ]}
          />
        </div>
        <Menu
          name="Settings"
          label={<Icon name={THEME_ICONS[theme.value]} />}
          choices={[
            ...(['system', 'light', 'dark'] as const).map((each) => ({
              label: THEMES[each],
              does: () => (theme.value = each),
              isChosen: theme.value === each,
            })),
            { label: 'Keys', does: showKeys },
          ]}
        />
      </div>
    </header>
  )
}
