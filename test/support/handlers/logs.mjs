// Logs one line.
/**
 * @param {unknown} _input
 * @param {import('holdfast').JobContext} ctx
 */
export default (_input, ctx) => ctx.log.info('a line')
