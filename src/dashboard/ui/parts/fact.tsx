/** A name and its value in a description list. */
import type { ComponentChildren } from 'preact'

export const Fact = ({ name, children }: { name: string; children: ComponentChildren }) => (
  <div>
    <dt>{name}</dt>
    <dd>{children}</dd>
  </div>
)
