/** Renders untrusted text as text nodes, with visible placeholders for control, escape and bidi characters. */
import { splitInvisible } from '../job/invisible-characters.ts'

interface TextProps {
  readonly children: string
  /** Wraps the text in this element, which receives `class` and `title`. */
  readonly as?: 'span' | 'b' | 'strong' | 'p' | 'code' | 'dt'
  readonly class?: string
  readonly title?: string
}

export function Text({ children, as: Wrapper, ...attributes }: TextProps) {
  const pieces = splitInvisible(children).map(({ text, description }, index) =>
    description === null ? (
      text
    ) : (
      <span key={index} class="odd" title={description}>
        {text}
      </span>
    ),
  )
  return Wrapper === undefined ? pieces : <Wrapper {...attributes}>{pieces}</Wrapper>
}
