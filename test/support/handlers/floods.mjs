/** Reports far faster than the store can write, without ever yielding. */
export default function floods(_input, ctx) {
  for (let done = 0; done < 100_000; done += 1) ctx.progress({ done })
}
