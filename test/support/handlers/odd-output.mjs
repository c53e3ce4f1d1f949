// Returns the named output, which cannot be stored as is. Runs inline, in a thread or in a process.

/** Like a decimal.js value, whose fields are internal. */
class Decimal {
  #digits = '12.50'
  constructor() {
    this.s = 1
  }
  toJSON() {
    return this.#digits
  }
}

/** Like an ORM document, which serializes to a copy with nested documents. */
class Document {
  constructor(data) {
    this.$doc = data
  }
  toJSON() {
    return { ...this.$doc }
  }
}

class Invoice {
  lines = [new Decimal()]
  at = new Date(7)
  print = () => 'printed'
  get total() {
    return 1
  }
}

const circle = {}
circle.self = circle

const outputs = {
  decimal: () => ({ price: new Decimal() }),
  document: () => new Document({ _id: new Document({ hex: 'a1' }), png: Buffer.from('abc') }),
  instance: () => new Map([['invoices', [new Invoice(), Object('boxed')]]]),
  enqueued: (ctx) => ctx.enqueue('of-nobody', 1, { queue: 'elsewhere' }),
  detached: () => {
    const bytes = new Uint8Array(8)
    structuredClone(bytes.buffer, { transfer: [bytes.buffer] })
    return { bytes, rest: 1 }
  },
  functions: () => ({ f: () => 1, list: [1, Symbol('s'), 3], rest: 1 }),
  circle: () => ({ circle, rest: 1 }),
  headers: () => ({ headers: new Headers(), rest: 1 }),
  throws: () => ({
    get trap() {
      throw new Error('sprung')
    },
    rest: 1,
  }),
  function: () => () => 1,
  sparse: () => new Array(2 ** 32 - 1),
  large: () => ['€'.repeat(400_000)],
}

/**
 * @param {string} name
 * @param {import('holdfast').JobContext} ctx
 */
export default (name, ctx) => outputs[name](ctx)
