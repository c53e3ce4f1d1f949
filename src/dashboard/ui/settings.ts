/** User preferences for this browser, stored in cookies. */
import { effect, signal } from '@preact/signals'
import { BASE } from './requests.ts'

const YEAR_S = 31_536_000

/** Returns a signal that is saved to a cookie whenever it changes. The first choice is the default. */
function cookieSetting<T extends string>(name: string, choices: readonly T[]) {
  const cookie = document.cookie.split('; ').find((entry) => entry.startsWith(`holdfast-${name}=`))
  let saved = cookie?.slice(cookie.indexOf('=') + 1) ?? choices[0]
  const setting = signal<T>(choices.find((each) => each === saved) ?? (choices[0] as T))
  effect(() => {
    if (setting.value === saved) return
    saved = setting.value
    // biome-ignore lint/suspicious/noDocumentCookie: cookieStore is missing on plain http
    document.cookie = `holdfast-${name}=${setting.value}; path=${BASE}/; max-age=${YEAR_S}; samesite=strict`
  })
  return setting
}

export const theme = cookieSetting('theme', ['system', 'light', 'dark'])
export const zone = cookieSetting('zone', ['local', 'UTC'])
/** Whether single-key shortcuts are enabled. */
export const shortcuts = cookieSetting('keys', ['on', 'off'])

const darkModeQuery = matchMedia('(prefers-color-scheme: dark)')
/** Whether the operating system is in dark mode. This can change while the page is open. */
export const isSystemDark = signal(darkModeQuery.matches)
darkModeQuery.addEventListener('change', () => {
  isSystemDark.value = darkModeQuery.matches
})

effect(() => {
  document.documentElement.dataset.theme = theme.value
})
