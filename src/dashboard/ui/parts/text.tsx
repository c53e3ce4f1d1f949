/** Renders untrusted text as text nodes, with visible placeholders for control, escape and bidi characters. */
import { piecesOf } from '../job/invisible-characters.ts'

export function Text({ children }: { children: string }) {
  const pieces = piecesOf(children)
  if (pieces.length === 1 && pieces[0]?.odd === null) return <>{children}</>
  return (
    <>
      {pieces.map(({ text, odd }, index) =>
        odd === null ? (
          text
        ) : (
          <span key={index} class="odd" title={odd}>
            {text}
          </span>
        ),
      )}
    </>
  )
}
