/**
 * A faster `{ ...base, ...more }` for objects that are created per job or step. In Node 20, a spread followed by a new
 * key gives each copy its own hidden class. That is slow to create, and it slows every function that reads the copies.
 */
export const extended = <Base extends object, More extends object>(base: Base, more: More): Base & More =>
  Object.assign({}, base, more)
