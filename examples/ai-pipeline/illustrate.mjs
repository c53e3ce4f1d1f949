// The sub-job that illustrates one paragraph with a fractal. Its default export runs in a worker thread.
import { writePicture } from './drafts.mjs'
import { planPicture } from './model.mjs'

const SIZE = 320
const HEADER_BYTES = 26
const ITERATIONS = 200

export default async function illustrate({ storyId, index, paragraph }, ctx) {
  const plan = await planPicture(paragraph, ctx.signal)
  // Large results belong in files or object storage, not in a job's output.
  await writePicture(storyId, index, renderJuliaSet(plan))
}

/** Returns a BMP file. */
function renderJuliaSet({ shape, hue }) {
  // Points just outside the main cardioid of the Mandelbrot set give the most detailed pictures.
  const angle = 0.5 + shape * 2.4
  const real = 0.52 * Math.cos(angle) - 0.26 * Math.cos(2 * angle)
  const imaginary = 0.52 * Math.sin(angle) - 0.26 * Math.sin(2 * angle)
  const file = createBitmap()
  for (let pixel = 0; pixel < SIZE * SIZE; pixel += 1) {
    let x = ((pixel % SIZE) / SIZE - 0.5) * 2.2
    let y = (Math.floor(pixel / SIZE) / SIZE - 0.5) * 2.2
    let steps = 0
    for (; steps < ITERATIONS && x * x + y * y < 64; steps += 1) [x, y] = [x * x - y * y + real, 2 * x * y + imaginary]
    const depth = steps === ITERATIONS ? 1 : Math.sqrt(steps / ITERATIONS)
    for (let channel = 0; channel < 3; channel += 1) {
      const tint = 0.6 + 0.4 * Math.cos(2 * Math.PI * (hue + depth * 0.8 + channel / 5))
      file[HEADER_BYTES + pixel * 3 + channel] = 255 * Math.min(1, 1.8 * depth) * tint
    }
  }
  return file
}

function createBitmap() {
  const file = Buffer.alloc(HEADER_BYTES + SIZE * SIZE * 3)
  file.write('BM')
  file.writeUInt32LE(file.length, 2)
  file.writeUInt32LE(HEADER_BYTES, 10)
  // The header's size, the width, the height, the number of planes and the bits per pixel.
  for (const [index, value] of [12, 0, SIZE, SIZE, 1, 24].entries()) file.writeUInt16LE(value, 14 + 2 * index)
  return file
}
