/** The lines of a stack, with those of the application told from those of packages and of Node. */

export interface Frame {
  readonly text: string
  readonly isOwn: boolean
}

const FRAME = /^\s*at\s/
const FOREIGN = /node_modules[\\/]|\bnode:|<anonymous>|\(native\)|\binternal\//

/** Without the first lines, which repeat the message. */
export function framesOf(stack: string | undefined): readonly Frame[] {
  if (stack === undefined) return []
  return stack
    .split('\n')
    .filter((line) => FRAME.test(line))
    .map((line) => ({ text: line.trim(), isOwn: !FOREIGN.test(line) }))
}
