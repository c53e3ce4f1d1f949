// Runs in a thread and resizes the picture that the parent job fetched.
export default async function resize({ width }, ctx) {
  const [{ output: picture }] = await ctx.parents()
  if (width === 300 && ctx.attempt === 1) throw new Error('out of memory')
  const height = Math.round((width * 600) / 900)
  const small = new Uint8Array(width * height)
  for (let at = 0; at < small.length; at += 1)
    small[at] = picture.pixels[Math.floor((at * picture.pixels.length) / small.length)]
  return { width, height, bytes: small.length }
}
