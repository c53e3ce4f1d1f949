// Runs a move, and lets a test act around each of its writes.
import { Move } from '#dist/src/cli/move/move.js'
import { withStore } from '#dist/src/cli/move/store.js'

const WRITES = ['setMark', 'clear', 'import', 'finishImport']

/**
 * @param {{ from: string, to: string, namespace?: string }} stores
 * @param {(write: { number: number, name: string, args: unknown[] }, perform: () => Promise<unknown>) => unknown} around
 */
export function moveWith({ from, to, ...options }, around) {
  return withStore(from, options, (source) =>
    withStore(to, options, (target) => {
      let number = 0
      for (const { mover } of [source, target])
        for (const name of WRITES) {
          const write = mover[name].bind(mover)
          mover[name] = (...args) => around({ number: ++number, name, args }, () => write(...args))
        }
      return new Move(source, target).run()
    }),
  )
}
