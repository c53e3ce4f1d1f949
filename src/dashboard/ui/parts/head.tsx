/** The head of a screen: what it is about, a line about it, and what can be done with all of it. */
import type { ComponentChildren } from 'preact'
import { to } from '../routes.ts'
import { Text } from './text.tsx'

export interface HeadProps {
  readonly title: ComponentChildren
  /** Behind the title, in the second colour. */
  readonly note?: ComponentChildren
  /** What this is a part of. */
  readonly above?: { readonly name: string; readonly place: string }
  /** Buttons. */
  readonly children?: ComponentChildren
}

export function Head({ title, note, above, children }: HeadProps) {
  return (
    <header class="head">
      <div>
        {above && (
          <a class="above quiet-link" href={to(above.place)}>
            {above.name}
          </a>
        )}
        <h1>{typeof title === 'string' ? <Text>{title}</Text> : title}</h1>
        {note && <p class="second">{note}</p>}
      </div>
      {children && <div class="actions">{children}</div>}
    </header>
  )
}
