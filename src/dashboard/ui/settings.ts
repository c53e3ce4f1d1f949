/** What a viewer has chosen for this browser: kept in cookies, which the server can read before the page is there. */
import { effect, signal } from '@preact/signals'
import { BASE } from './requests.ts'

const YEAR_S = 31_536_000

function stored<T extends string>(name: string, known: readonly T[]) {
  const cookie = document.cookie.split('; ').find((entry) => entry.startsWith(`holdfast-${name}=`))
  let kept = cookie?.slice(cookie.indexOf('=') + 1) ?? known[0]
  const chosen = signal<T>(known.find((each) => each === kept) ?? (known[0] as T))
  effect(() => {
    if (chosen.value === kept) return
    kept = chosen.value
    // biome-ignore lint/suspicious/noDocumentCookie: cookieStore is missing on plain http
    document.cookie = `holdfast-${name}=${chosen.value}; path=${BASE}/; max-age=${YEAR_S}; samesite=strict`
  })
  return chosen
}

export const theme = stored('theme', ['system', 'light', 'dark'])
export const zone = stored('zone', ['local', 'UTC'])
/** Whether single letters do something. */
export const letters = stored('keys', ['on', 'off'])

const dark = matchMedia('(prefers-color-scheme: dark)')
/** What the theme `system` is now: some change it by the time of day. */
export const isSystemDark = signal(dark.matches)
dark.addEventListener('change', () => {
  isSystemDark.value = dark.matches
})

effect(() => {
  document.documentElement.dataset.theme = theme.value
})
