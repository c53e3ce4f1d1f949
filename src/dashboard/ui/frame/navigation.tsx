/** The way from screen to screen: at the side, and on a phone at the bottom, where the less used ones are behind More. */
import { useLocation } from 'preact-iso/router'
import { count } from '../parts/format.ts'
import { Icon } from '../parts/icon.tsx'
import { Menu } from '../parts/menu.tsx'
import { BASE } from '../requests.ts'
import { go, to } from '../routes.ts'
import { SCREENS, type Screen } from '../screens.ts'
import { useSummary } from './freshness.tsx'

type Entry = Required<Screen>

const ENTRIES = SCREENS.filter((screen): screen is Entry => screen.nav !== undefined)
const THUMB = new Set(['/', '/jobs', '/dead', '/queues'])
const RARE = ENTRIES.filter(({ path }) => !THUMB.has(path))

/** Whether the viewer is on it, or on something that it leads to. */
function useIsHere(): (path: string) => boolean {
  const here = useLocation().path.slice(BASE.length) || '/'
  return (path) => here === path || (path !== '/' && here.startsWith(`${path}/`))
}

/** How much there is to do behind an entry; null: nothing, or it is not counted. */
function useBadge(): (path: string) => { text: string; says: string } | null {
  const summary = useSummary()
  return (path) => {
    const dead = summary?.counts.dlq
    if (path === '/dead' && dead !== undefined && dead.count > 0) return { text: count(dead), says: 'dead letters' }
    const verdicts = summary?.verdicts.length ?? 0
    return path === '/' && verdicts > 0 ? { text: String(verdicts), says: 'need you' } : null
  }
}

function Entries({ entries, isShort = false }: { entries: readonly Entry[]; isShort?: boolean }) {
  const isHere = useIsHere()
  const badgeOf = useBadge()
  return (
    <>
      {entries.map(({ path, nav }) => {
        const badge = badgeOf(path)
        return (
          <a key={path} href={to(path)} aria-current={isHere(path) ? 'page' : undefined}>
            <Icon name={nav.icon} />
            <span>{isShort ? nav.name.split(' ')[0] : nav.name}</span>
            {badge && (
              <b class="badge">
                {badge.text}
                <span class="for-ears"> {badge.says}</span>
              </b>
            )}
          </a>
        )
      })}
    </>
  )
}

export const Side = () => (
  <nav class="side" aria-label="Screens">
    <Entries entries={ENTRIES} />
  </nav>
)

export function Bottom() {
  const isHere = useIsHere()
  return (
    <nav class="bottom" aria-label="Screens">
      <Entries isShort entries={ENTRIES.filter(({ path }) => THUMB.has(path))} />
      <Menu
        name="More screens"
        label={
          <>
            <Icon name="more" />
            <span>More</span>
          </>
        }
        choices={RARE.map(({ path, nav }) => ({ label: nav.name, does: () => go(path), isChosen: isHere(path) }))}
      />
    </nav>
  )
}
