/** Splits a stack trace into frames, and distinguishes application frames from those of packages and Node. */

export interface Frame {
  readonly text: string
  readonly isOwn: boolean
}

const FRAME = /^\s*at\s/
const LIBRARY_FRAME = /node_modules[\\/]|\bnode:|<anonymous>|\(native\)|\binternal\//

/** Skips the leading lines, which repeat the error message. */
export function framesOf(stack: string | undefined): readonly Frame[] {
  if (stack === undefined) return []
  return stack
    .split('\n')
    .filter((line) => FRAME.test(line))
    .map((line) => ({ text: line.trim(), isOwn: !LIBRARY_FRAME.test(line) }))
}
