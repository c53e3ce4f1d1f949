// An entity handler in a CommonJS module, with a setup function and middleware.
const { defineEntity, handleEntity } = require('holdfast')

const seen = []
module.exports = handleEntity(defineEntity('counter', { initial: () => 0 }), {
  add(amount, ctx) {
    ctx.state += amount * ctx.context.factor
    return seen
  },
})
module.exports.setup = () => ({ factor: 2 })
module.exports.middleware = [{ run: (job, next) => seen.push(job.input) && next() }]
