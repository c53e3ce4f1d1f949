/** User preferences for this browser, stored in cookies. */
import { effect, signal } from '@preact/signals'
import { BASE } from './requests.ts'

const YEAR_S = 31_536_000

function cookieSetting<T extends string>(name: string, known: readonly T[]) {
  const cookie = document.cookie.split('; ').find((entry) => entry.startsWith(`holdfast-${name}=`))
  let saved = cookie?.slice(cookie.indexOf('=') + 1) ?? known[0]
  const chosen = signal<T>(known.find((each) => each === saved) ?? (known[0] as T))
  effect(() => {
    if (chosen.value === saved) return
    saved = chosen.value
    // biome-ignore lint/suspicious/noDocumentCookie: cookieStore is missing on plain http
    document.cookie = `holdfast-${name}=${chosen.value}; path=${BASE}/; max-age=${YEAR_S}; samesite=strict`
  })
  return chosen
}

export const theme = cookieSetting('theme', ['system', 'light', 'dark'])
export const zone = cookieSetting('zone', ['local', 'UTC'])
/** Whether single-key shortcuts are enabled. */
export const shortcuts = cookieSetting('keys', ['on', 'off'])

const dark = matchMedia('(prefers-color-scheme: dark)')
/** Whether the operating system is in dark mode. This can change while the page is open. */
export const isSystemDark = signal(dark.matches)
dark.addEventListener('change', () => {
  isSystemDark.value = dark.matches
})

effect(() => {
  document.documentElement.dataset.theme = theme.value
})
