// The handler module of embed-batches.mjs. It runs in a thread and embeds many texts in one call.
import { PermanentError } from 'holdfast'

const DIMENSIONS = 256

/** Counts the hashed letter trigrams of a text, and scales the result to length 1. */
function vectorOf(text) {
  const vector = new Float32Array(DIMENSIONS)
  for (const word of text.toLowerCase().match(/\p{L}+/gu) ?? []) {
    for (let start = 0; start + 3 <= word.length; start += 1) {
      const hash = [...word.slice(start, start + 3)].reduce((sum, letter) => sum * 31 + letter.codePointAt(0), 0)
      vector[hash % DIMENSIONS] += 1
    }
  }
  const length = Math.hypot(...vector)
  return length === 0 ? null : vector.map((value) => value / length)
}

// Runs once per thread. A real application would load its model here.
export function setup() {
  return { model: { embed: async (texts) => texts.map(vectorOf) } }
}

export default async function embedBatch(jobs, ctx) {
  const vectors = await ctx.context.model.embed(jobs.map((job) => job.input.text))
  jobs.forEach((job, index) => {
    if (vectors[index] === null) job.fail(new PermanentError('the text has no words'))
    else job.complete({ vector: vectors[index], batchSize: jobs.length })
  })
}
