/** Renders untrusted text as text nodes, with visible placeholders for control, escape and bidi characters. */
import { splitInvisible } from '../job/invisible-characters.ts'

export function Text({ children }: { children: string }) {
  const pieces = splitInvisible(children)
  if (pieces.length === 1 && pieces[0]?.description === null) return <>{children}</>
  return (
    <>
      {pieces.map(({ text, description }, index) =>
        description === null ? (
          text
        ) : (
          <span key={index} class="odd" title={description}>
            {text}
          </span>
        ),
      )}
    </>
  )
}
