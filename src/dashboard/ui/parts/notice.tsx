/** What stands where data would be: nothing there yet, still loading, or it went wrong. */
import type { ComponentChildren } from 'preact'
import type { Look } from '../requests.ts'
import { Act } from './act.tsx'

/** `children`: what to do about it, such as the line of code that makes the first one. */
export function Empty({ title, children }: { title: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <h2>{title}</h2>
      {children}
    </div>
  )
}

export function Trouble({ look }: { look: Pick<Look<unknown>, 'error' | 'again'> }) {
  if (look.error === null) return null
  return (
    <div class="trouble" role="alert">
      <p>
        {look.error.message} <code>{look.error.code}</code>
      </p>
      <Act label="Try again" does={look.again} />
    </div>
  )
}

/** Grey lines in the size of what will come; they are drawn only when that takes a moment. */
export function Loading({ lines = 6 }: { lines?: number }) {
  return (
    <div class="loading" role="status" aria-label="Loading">
      {Array.from({ length: lines }, (_, index) => (
        <div key={index} />
      ))}
    </div>
  )
}

/** What a look gave, once it gave something; until then that it loads, or why it does not. */
export function Shown<T>({
  look,
  lines,
  children,
}: {
  look: Look<T>
  lines?: number
  children: (data: T) => ComponentChildren
}) {
  if (look.data !== null) return <>{children(look.data)}</>
  return look.error === null ? <Loading {...(lines !== undefined && { lines })} /> : <Trouble look={look} />
}
