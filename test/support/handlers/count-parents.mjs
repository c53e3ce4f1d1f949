/** Returns the number of parents, or the error of `ctx.parents()`. */
export default (_input, ctx) =>
  ctx.parents().then(
    ({ length }) => length,
    ({ code, details }) => ({ code, field: details.field, limit: details.limit }),
  )
