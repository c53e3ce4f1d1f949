/** Recognises PostgreSQL wire messages so that proxy faults can target them. */

const SYNC = Buffer.from([0x53, 0, 0, 0, 4])
const READY = Buffer.from([0x5a, 0, 0, 0, 5])

/** True for a chunk that expects a reply: a simple query, or messages ending in Sync. */
export const isQuery = (piece: Buffer): boolean => piece[0] === 0x51 || piece.subarray(-SYNC.length).equals(SYNC)

/** Matches a query that contains this text. */
export const isQueryOf =
  (words: string) =>
  (piece: Buffer): boolean =>
    isQuery(piece) && piece.includes(words)

/** True once the reply is complete, so any commit has happened. */
export const isAnswered = (reply: Buffer): boolean => reply.subarray(-READY.length - 1, -1).equals(READY)
