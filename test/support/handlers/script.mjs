/**
 * Runs a handler that is written as words:
 *
 * - `a` is a step. `a(!x,%5)` is a step that contains the words in parentheses.
 * - `~w` waits for the signal `w`. `+w` only starts that wait.
 * - `!x` emits 'x'. `!x@` emits a value that starts with 'x@' and differs in every run.
 * - `%5` reports progress.
 * - `stop` logs a line at which the test stops the first worker gracefully.
 * - `|` separates branches that run in parallel.
 */
async function runWords(words, ctx, waits) {
  const start = (name) => {
    waits[name] ??= ctx.waitFor(name, { timeout: '1d' })
    return waits[name]
  }
  for (const word of words) {
    const rest = word.slice(1)
    if (word[0] === '!') await ctx.emit(word.endsWith('@') ? `${rest}${ctx.leaseEpoch}` : rest)
    else if (word[0] === '%') await ctx.progress(Number(rest))
    else if (word[0] === '~') await start(rest)
    else if (word[0] === '+') void start(rest)
    else if (word === 'stop') ctx.log.warn('stop')
    else {
      const [name, ...inner] = word.split(/[(,)]/).filter(Boolean)
      await ctx.step(name, () => runWords(inner, ctx, waits))
    }
  }
}

export default async function script(text, ctx) {
  const waits = {}
  await Promise.all(text.split(' | ').map((branch) => runWords(branch.split(' '), ctx, waits)))
}
