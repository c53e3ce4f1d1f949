/** Placeholders for the empty, loading and error states. */
import type { ComponentChildren } from 'preact'
import type { Resource } from '../requests.ts'
import { ActionButton } from './action-button.tsx'

/** An empty state. `children` suggests a next step, such as the code that creates the first item. */
export function Empty({ title, children }: { title: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <h2>{title}</h2>
      {children}
    </div>
  )
}

export function ErrorNotice({ resource }: { resource: Pick<Resource<unknown>, 'error' | 'refetch'> }) {
  if (resource.error === null) return null
  return (
    <div class="error-notice" role="alert">
      <p>
        {resource.error.message} <code>{resource.error.code}</code>
      </p>
      <ActionButton label="Try again" run={resource.refetch} />
    </div>
  )
}

/** A loading skeleton. CSS delays it, so that it does not flash on fast responses. */
export function Loading({ lines = 6 }: { lines?: number }) {
  return (
    <div class="loading" role="status" aria-label="Loading">
      {Array.from({ length: lines }, (_, index) => (
        <div key={index} />
      ))}
    </div>
  )
}

interface LoadedProps<T> {
  readonly resource: Resource<T>
  /** The number of lines in the skeleton. */
  readonly lines?: number
  readonly children: (data: T) => ComponentChildren
}

/** Renders a resource's data once it has loaded. Until then, renders a skeleton or the error. */
export function Loaded<T>({ resource, children, ...skeleton }: LoadedProps<T>) {
  if (resource.data !== null) return <>{children(resource.data)}</>
  return resource.error === null ? <Loading {...skeleton} /> : <ErrorNotice resource={resource} />
}
