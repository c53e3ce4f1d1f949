/** The header: the namespace and store, the search box, the live-update toggle, and the time zone and theme menus. */

import { storeTime } from '../clock.ts'
import { Icon } from '../parts/icon.tsx'
import { Menu } from '../parts/menu.tsx'
import { Clock } from '../parts/time.tsx'
import { isLive, session } from '../requests.ts'
import { to } from '../routes.ts'
import { theme, zone } from '../settings.ts'
import { showShortcuts } from './help.tsx'
import { Search } from './search.tsx'

const THEMES = { system: 'System theme', light: 'Light theme', dark: 'Dark theme' } as const
const THEME_ICONS = { system: 'system', light: 'sun', dark: 'moon' } as const

export function Header() {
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
          title={isLive.value ? 'Turn off live updates' : 'Turn on live updates'}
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
                {storeTime.value === null ? '--:--:--' : <Clock at={storeTime.value} />}
                {zone.value === 'UTC' && ' UTC'}
                <span class="visually-hidden">, choose the time zone</span>
              </span>
            }
            choices={[
              { label: 'Local time', run: () => (zone.value = 'local'), isSelected: zone.value === 'local' },
              { label: 'UTC', run: () => (zone.value = 'UTC'), isSelected: zone.value === 'UTC' },
            ]}
          />
        </div>
        <Menu
          name="Settings"
          label={<Icon name={THEME_ICONS[theme.value]} />}
          choices={[
            ...(['system', 'light', 'dark'] as const).map((each) => ({
              label: THEMES[each],
              run: () => (theme.value = each),
              isSelected: theme.value === each,
            })),
            { label: 'Keyboard shortcuts', run: showShortcuts },
          ]}
        />
      </div>
    </header>
  )
}
