// Preloaded with --expose-gc. Prints the peak memory of the process as the last line of stderr.
const SAMPLE_MS = 500
const toMiB = (bytes) => Number((bytes / 2 ** 20).toFixed(1))
let liveBytes = 0

// The resident set also counts garbage, so only a sample after a collection shows what the process retains.
function sample() {
  globalThis.gc()
  const { heapUsed, external } = process.memoryUsage()
  liveBytes = Math.max(liveBytes, heapUsed + external)
}

setInterval(sample, SAMPLE_MS).unref()
process.on('exit', () => {
  sample()
  const rssMiB = toMiB(process.resourceUsage().maxRSS * 1_024)
  console.error(JSON.stringify({ liveMiB: toMiB(liveBytes), rssMiB }))
})
