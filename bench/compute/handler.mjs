// The handler of compute jobs. It does a fixed amount of work. A loop that watched the clock would count the time that
// it was preempted as work, and so hide the CPU time of the queue.

const HANDLER_MICROSECONDS = 10_000
const SAMPLE_ITERATIONS = 2_000_000
const SAMPLES = 100

function scramble(seed, iterations) {
  let state = seed | 0
  for (let index = 0; index < iterations; index += 1) state = Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) ^ index
  return state
}

/** Returns the number of iterations that take 10 ms of CPU time on this machine. */
export function calibrate() {
  const times = Array.from({ length: SAMPLES }, (_, seed) => {
    const before = process.cpuUsage()
    compute({ bytes: Buffer.of(seed), iterations: SAMPLE_ITERATIONS })
    const { user, system } = process.cpuUsage(before)
    return user + system
  })
  // The first samples include the compiler's threads and the unoptimized loop.
  const median = times.slice(SAMPLES / 2).sort((a, b) => a - b)[SAMPLES / 4]
  return Math.round((SAMPLE_ITERATIONS * HANDLER_MICROSECONDS) / median)
}

export default function compute({ bytes, iterations }) {
  // A pooled Buffer would make structured clone copy the whole pool.
  const result = Buffer.allocUnsafeSlow(Math.ceil(bytes.length / 4))
  result.set(bytes.subarray(-result.length))
  result[0] = scramble(bytes[0], iterations)
  return result
}
