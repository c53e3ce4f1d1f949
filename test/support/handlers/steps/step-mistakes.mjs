// Common mistakes with steps. The input selects one.
/** Like the result of a `pg` query. */
class Result {
  rows = []
  _parsers = [Number]
}

const MISTAKES = {
  timeout: (ctx) => ctx.waitFor('a', {}),
  options: (ctx) => ctx.waitFor('a'),
  name: (ctx) => ctx.sleep('1s'),
  span: (ctx) => ctx.sleep('a', 'soon'),
  retry: (ctx) => ctx.step('a', () => 1, { retry: 3 }),
  run: (ctx) => ctx.step('a'),
  store: (ctx) => ctx.transaction('a', () => 1),
  rows: (ctx) => ctx.step('a', () => new Result()),
  large: (ctx) => ctx.step('a', () => 'x'.repeat(2 ** 25)),
  async unawaited(ctx) {
    void ctx.step('went well', () => 1)
    await ctx.step('caught', () => Promise.reject(new Error('seen'))).catch(() => undefined)
    await Promise.race([ctx.sleep('loser', '1h'), ctx.step('winner', () => 1)])
    void ctx.sleep('nap', '1h')
  },
}

export default (mistake, ctx) => MISTAKES[mistake](ctx)
