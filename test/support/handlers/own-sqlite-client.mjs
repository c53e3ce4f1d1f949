// A handler that opens a SQLite store with a client of its own, and never closes it.
import { importBuilt } from '../children/built.mjs'

const { connect, defineJob } = await importBuilt('index')

export default async function useOwnClient({ path, end }, ctx) {
  const hf = await connect(`sqlite:${path}`)
  await hf.enqueue(defineJob('note'), null)
  await ctx.progress('connected')
  while ((await hf.stats()).total === 1);
  if (end === 'exit') process.exit(1)
  if (end === 'heap') for (const all = []; ; ) all.push(new Array(100_000).fill(0))
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
}
