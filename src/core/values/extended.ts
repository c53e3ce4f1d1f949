/**
 * `{ ...base, ...more }` for what is made once a job or step. In Node 20 a spread that is followed by a new key gives each copy a hidden class
 * of its own, which is slow to make and slows every function that reads such copies.
 */
export const extended = <Base extends object, More extends object>(base: Base, more: More): Base & More =>
  Object.assign({}, base, more)
