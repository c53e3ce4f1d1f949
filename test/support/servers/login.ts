/** A minimal application login. This cookie identifies Anna, who has every permission. */
import type { DashboardPerson } from 'holdfast'

export const ANNA = { cookie: 'user=anna' } as const

export const userOf = (cookie: string | null | undefined): string | null =>
  /\buser=(\w+)/.exec(cookie ?? '')?.[1] ?? null

export const mayDo = (user: unknown): DashboardPerson | null => (user === 'anna' ? { name: 'anna', can: 'all' } : null)
