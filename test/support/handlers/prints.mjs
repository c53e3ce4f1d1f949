// Prints without yielding, and then returns, exits, or waits to be killed.
export default ({ lines, end }, ctx) => {
  for (let line = 0; line < lines; line += 1) console.log(String(line).padEnd(500, 'é'))
  console.log('x'.repeat(600_000))
  console.error('summary')
  if (end === 'exit') process.exit(1)
  if (end === 'return') return
  ctx.log.info('printed')
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
}
