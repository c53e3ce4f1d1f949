// What all sides share.
export const BATCH = 64
export const VECTOR_BYTES = 1_024 * Float32Array.BYTES_PER_ELEMENT
/** About 1 kB. */
export const TEXT = Array.from({ length: 200 }, (_, index) => `w${index}`).join(' ')
