/** The header of a screen: its title, a subtitle and its actions. */
import type { ComponentChildren } from 'preact'
import { href } from '../routes.ts'
import { Text } from './text.tsx'

export interface ScreenHeaderProps {
  readonly title: ComponentChildren
  /** Secondary text next to the title. */
  readonly subtitle?: ComponentChildren
  /** A breadcrumb link to the parent screen. */
  readonly parent?: { readonly name: string; readonly path: string }
  /** Action buttons. */
  readonly children?: ComponentChildren
}

export function ScreenHeader({ title, subtitle, parent, children }: ScreenHeaderProps) {
  return (
    <header class="head">
      <div>
        {parent && (
          <a class="breadcrumb quiet-link" href={href(parent.path)}>
            {parent.name}
          </a>
        )}
        <h1>{typeof title === 'string' ? <Text>{title}</Text> : title}</h1>
        {subtitle && <p class="muted">{subtitle}</p>}
      </div>
      {children && <div class="actions">{children}</div>}
    </header>
  )
}
