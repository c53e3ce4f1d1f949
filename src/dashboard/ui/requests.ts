/**
 * Asks the server. A *look* is one path that is asked for again and again for all who watch it: one request at a time, the next when the last has
 * ended and its pause is over, none in a hidden tab or while the page is frozen. What was answered stays until a newer answer comes.
 */
import { signal } from '@preact/signals'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { Ability, Problem, Session } from '../api.ts'
import type { Answer } from '../job-api.ts'
import { keepTime } from './clock.ts'
import { answered } from './opening.ts'

/** Where the page is mounted, without a slash at the end: `` or `/holdfast`. */
export const BASE = new URL(document.baseURI).pathname.replace(/\/+$/, '')

const DEADLINE_MS = 30_000
/** After an answer that will not change by asking again. */
const REFUSED_PAUSE_MS = 30_000
const FAILED_PAUSE_MS = 2_000
const KEPT_LOOKS = 40

/** What the server refused, with the product's codes, or `UNREACHABLE`. */
export class AskError extends Error {
  readonly code: string
  readonly isRetryable: boolean
  /** Of HTTP; 0: there was no answer. */
  readonly status: number
  readonly details: Readonly<Record<string, unknown>>

  constructor({ error }: Problem, status: number) {
    super(error.message)
    this.code = error.code
    this.isRetryable = error.retryable
    this.status = status
    this.details = error.details ?? {}
  }
}

const unreachable = new AskError(
  { error: { code: 'UNREACHABLE', message: 'The server of this page does not answer.', retryable: true } },
  0,
)

const isProblem = (value: unknown): value is Problem =>
  typeof value === 'object' && value !== null && typeof (value as Partial<Problem>).error?.message === 'string'

async function request<T extends Answer>(path: string, init: RequestInit = {}): Promise<T> {
  const asked = { ...init, signal: AbortSignal.timeout(DEADLINE_MS) }
  const response = await fetch(`${BASE}/api/${path}`, asked).catch(() => {
    throw unreachable
  })
  const body: unknown = await response.json().catch(() => null)
  if (isProblem(body)) throw new AskError(body, response.status)
  if (!response.ok || body === null) {
    const message = `The server of this page answered with the status ${response.status}.`
    throw new AskError({ error: { code: 'NO_ANSWER', message, retryable: response.status >= 500 } }, response.status)
  }
  const answer = body as T
  keepTime(answer.nowMs)
  return answer
}

export interface Look<T> {
  /** null: nothing was answered yet. */
  readonly data: T | null
  /** Of the last request; null: it went well. */
  readonly error: AskError | null
  /** Asks at once. */
  readonly again: () => void
}

/** Live: looks are repeated. Frozen: what is on the screen stays as it is. */
export const isLive = signal(true)

type Pause<T> = number | ((data: T | null) => number)

class Watched<T extends Answer> {
  readonly #path: string
  readonly #pauses = new Map<symbol, () => number>()
  readonly state = signal<{ data: T | null; error: AskError | null }>({ data: null, error: null })
  #timer = 0
  #endedAt: number | null = null
  #isAsking = false

  constructor(path: string) {
    this.#path = path
  }

  get isWatched(): boolean {
    return this.#pauses.size > 0
  }

  watch(everyMs: Pause<T>): () => void {
    const key = Symbol()
    this.#pauses.set(key, () => (typeof everyMs === 'number' ? everyMs : everyMs(this.state.peek().data)))
    this.plan()
    return () => {
      this.#pauses.delete(key)
      this.plan()
    }
  }

  /** Sets the time of the next request, which may be now or never. */
  plan(): void {
    clearTimeout(this.#timer)
    if (!this.isWatched || this.#isAsking) return
    const { data } = this.state.peek()
    if (data !== null && (document.hidden || !isLive.peek())) return
    const pauseMs = this.#endedAt === null ? 0 : this.#endedAt + this.#pauseMs() - performance.now()
    if (pauseMs <= 0) void this.ask()
    else if (Number.isFinite(pauseMs)) this.#timer = window.setTimeout(() => void this.ask(), pauseMs)
  }

  async ask(): Promise<void> {
    if (this.#isAsking) return
    clearTimeout(this.#timer)
    this.#isAsking = true
    try {
      this.state.value = { data: await request<T>(this.#path), error: null }
    } catch (error) {
      this.state.value = { data: this.state.peek().data, error: error instanceof AskError ? error : unreachable }
    }
    answered()
    this.#isAsking = false
    this.#endedAt = performance.now()
    this.plan()
  }

  /** As if it had just been answered. */
  take(data: T): void {
    keepTime(data.nowMs)
    this.state.value = { data, error: null }
    this.#endedAt = performance.now()
  }

  #pauseMs(): number {
    const { error } = this.state.peek()
    const pauseMs = Math.min(...[...this.#pauses.values()].map((pause) => pause()))
    if (error === null) return pauseMs
    return error.isRetryable ? Math.min(Math.max(pauseMs, FAILED_PAUSE_MS), REFUSED_PAUSE_MS) : REFUSED_PAUSE_MS
  }
}

/** The newest last, so that somebody who comes back to a screen sees at once what was there. */
const looks = new Map<string, Watched<Answer>>()

function lookAt<T extends Answer>(path: string): Watched<T> {
  const found = looks.get(path) ?? new Watched<Answer>(path)
  looks.delete(path)
  looks.set(path, found)
  for (const [old, look] of looks) {
    if (looks.size <= KEPT_LOOKS) break
    if (!look.isWatched) looks.delete(old)
  }
  return found as unknown as Watched<T>
}

/** An answer that came with the document. */
export const told = (path: string, answer: Answer): void => lookAt(path).take(answer)

const planAll = (): void => {
  for (const look of looks.values()) look.plan()
}
document.addEventListener('visibilitychange', planAll)
isLive.subscribe(planAll)

/** Asks for all that is on the screen, such as after an action. */
export async function lookAgain(): Promise<void> {
  await Promise.all([...looks.values()].filter((look) => look.isWatched).map((look) => look.ask()))
}

export interface AnswerOptions<T> {
  /** From the end of one answer to the next request; absent: asked once. A function is given what was answered last. */
  readonly everyMs?: Pause<T>
  /** While another path of the same kind is asked for the first time, shows what the one before gave. */
  readonly keeps?: boolean
  /** Asks nothing for now, and shows what others are answered. */
  readonly waits?: boolean
}

/** What `GET BASE/api/PATH` answers, as long as the component is there. */
export function useAnswer<T extends Answer>(
  path: string,
  { everyMs = Infinity, keeps = false, waits = false }: AnswerOptions<T> = {},
): Look<T> {
  const look = lookAt<T>(path)
  const last = useRef<T | null>(null)
  // Not after the next frame is drawn, as an effect would.
  useLayoutEffect(
    () => (waits ? undefined : look.watch(everyMs)),
    [look, waits, typeof everyMs === 'number' ? everyMs : 'by what it is'],
  )
  const { data, error } = look.state.value
  last.current = data ?? (keeps ? last.current : null)
  return { data: last.current, error, again: () => void look.ask() }
}

/** Something that was not seen before, for each press of a button. Works on plain http too, where `randomUUID` is missing. */
const newRequestId = (): string =>
  [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0')).join('')

/**
 * Does something: `POST BASE/api/PATH`, then looks again at all that is on the screen. An answer that was lost is asked for once more under the same
 * id, so that nothing happens twice. Throws an AskError.
 */
export async function act<T extends Answer>(path: string, body: object = {}, method = 'POST'): Promise<T> {
  const init = {
    method,
    headers: { 'content-type': 'application/json', 'x-holdfast': '1' },
    body: JSON.stringify({ requestId: newRequestId(), ...body }),
  }
  const answer = await request<T>(path, init).catch((error) => {
    if (error === unreachable) return request<T>(path, init)
    throw error
  })
  void lookAgain()
  return answer
}

/** Asks once, outside a screen. */
export const askOnce = <T extends Answer>(path: string): Promise<T> => request<T>(path)

/** Who looks at the page and what they may do; null until it is known. */
export const session = signal<Session | null>(null)

/** Whether a button for it is shown at all. */
export const may = (ability: Ability): boolean => session.value?.can.includes(ability) ?? false
