/** The former signature of `retryUntil`. */
import { retryUntil } from './event.ts'

export const pollFor = <T>(what: string, look: () => Promise<T | undefined>) => retryUntil(() => look(), what)
