// Blocks the calling thread like a long computation, but without using the CPU.

const never = new Int32Array(new SharedArrayBuffer(4))

/** @param {number} ms */
export const block = (ms) => void Atomics.wait(never, 0, 0, ms)

/** Blocks until `isOver` returns true. @param {() => boolean} isOver */
export const blockUntil = (isOver) => {
  while (!isOver()) block(5)
}
