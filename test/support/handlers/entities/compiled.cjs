// The exports of an ES module that was compiled to CommonJS.
const handler = require('./counter.cjs')

Object.defineProperty(exports, '__esModule', { value: true })
exports.default = handler
exports.setup = handler.setup
exports.middleware = handler.middleware
