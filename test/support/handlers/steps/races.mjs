// A dunning loop: each round sends a mail, then races the payment against a pause. The input selects how the race is written.
const wrapped = async (wait) => await wait()
const races = {
  race: (_, waits) => Promise.race(waits.map((wait) => wait())),
  any: (_, waits) => Promise.any(waits.map((wait) => wait())),
  chained: (_, waits) =>
    Promise.race(
      waits.map((wait) =>
        wait()
          .then((value) => value)
          .finally(() => undefined),
      ),
    ),
  explicit: (ctx, waits) => ctx.race(waits.map((wait) => () => wrapped(wait))),
  inner: (ctx, [paid, ...others]) => Promise.race([ctx.race([() => wrapped(paid)]), ctx.race(others)]),
  nested: (ctx, [paid, ...others]) =>
    ctx.race([async () => (await Promise.all([wrapped(paid)]))[0], () => ctx.race(others)]),
}

export const FORMS = Object.keys(races)

export default async (form, ctx) => {
  const answers = []
  for (let round = 1; round <= 3; round += 1) {
    await ctx.step(`mail:${round}`, () => round)
    const signal = (name, timeout) => () => ctx.waitFor(`${name}:${round}`, { signal: name, timeout })
    // The waits of round 1 would time out before those of later rounds.
    const pause = () => ctx.sleep(`pause:${round}`, `${round}d`)
    const answer = await races[form](ctx, [signal('paid', '30d'), signal('disputed', '30d'), pause])
    answers.push(answer ?? 'no answer')
    if (answer === 'paid') break
  }
  return answers
}
