// Reverses the bytes of its input in place, and fails its first attempt afterwards.
export default function reverses({ bytes, text }, ctx) {
  bytes.reverse()
  if (ctx.attempt === 1) throw new Error('the first attempt fails')
  return { bytes, text, ownsMemory: bytes.buffer.byteLength === bytes.length }
}
