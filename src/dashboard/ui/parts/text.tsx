/** Text that somebody else wrote: always a text node, with control, escape and bidi characters as signs that say what they are. */
import { piecesOf } from '../job/odd-characters.ts'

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
