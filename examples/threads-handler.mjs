// The handler module for threads.mjs. Its default export runs in a worker thread.
export default function run(input) {
  if (input.exit) process.exit(1)
  while (input.loop) {
    // Only terminating the thread stops this loop.
  }
  const isComposite = new Uint8Array(input.below)
  let count = 0
  for (let n = 2; n < input.below; n += 1) {
    if (isComposite[n] === 1) continue
    count += 1
    for (let multiple = n * n; multiple < input.below; multiple += n) isComposite[multiple] = 1
  }
  return count
}
