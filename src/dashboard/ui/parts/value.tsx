/**
 * A collapsible tree for JSON values. Collapsed branches are not rendered, so large values are cheap until they are
 * expanded.
 */
import { useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { Text } from './text.tsx'

const AUTO_EXPAND_DEPTH = 2
const AUTO_EXPAND_ENTRIES = 20
const PAGE_SIZE = 100
/** The tags of `jsonable` that hold a text. Other keys with a `$`, such as `$ref`, are the user's data. */
const TAGS = ['$bigint', '$number', '$bytes', '$arraybuffer', '$dataview', '$url', '$holdfast$leftOut']

/**
 * Returns the text of a leaf, or null for a branch. Non-JSON values are leaves that arrive with a single `$` key, such
 * as `$bigint`.
 */
function leafText(value: unknown): string | null {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object' || value === null) return String(value)
  const [first, ...others] = Object.entries(value)
  if (first === undefined) return Array.isArray(value) ? '[]' : '{}'
  const [key, inner] = first
  if (others.length > 0 || !TAGS.includes(key) || typeof inner !== 'string') return null
  return `${inner} (${key.slice(1)})`
}

export function Value({ value, name, depth = 0 }: { value: unknown; name?: string; depth?: number }) {
  const text = leafText(value)
  const label = name !== undefined && (
    <span class="name">
      <Text>{name}</Text>:{' '}
    </span>
  )
  if (text === null) return <Branch value={value as object} label={label} depth={depth} />
  return (
    <div class="leaf">
      {label}
      <Text>{text}</Text>
    </div>
  )
}

function Branch({ value, label, depth }: { value: object; label: ComponentChildren; depth: number }) {
  const entries = Object.entries(value)
  const isOpen = useSignal(depth < AUTO_EXPAND_DEPTH && entries.length <= AUTO_EXPAND_ENTRIES)
  const visibleCount = useSignal(PAGE_SIZE)
  const size = Array.isArray(value) ? `[${entries.length}]` : `{${entries.length}}`
  return (
    <details open={isOpen.value} onToggle={(event) => (isOpen.value = event.currentTarget.open)}>
      <summary>
        {label}
        <span class="muted">{size}</span>
      </summary>
      {isOpen.value && (
        <div class="branch">
          {entries.slice(0, visibleCount.value).map(([key, item]) => (
            <Value key={key} name={key} value={item} depth={depth + 1} />
          ))}
          {entries.length > visibleCount.value && (
            <button type="button" class="button is-plain" onClick={() => (visibleCount.value += PAGE_SIZE)}>
              {entries.length - visibleCount.value} more
            </button>
          )}
        </div>
      )}
    </details>
  )
}
