// Compares a bare Python loop, Holdfast and BullMQ on a stand-in for a model. bench/README.md describes the options.
import { parseArgs } from 'node:util'
import { installPeers } from '../setup.mjs'
import { measure } from './measure.mjs'
import { BATCH } from './workload.mjs'

const { values } = parseArgs({
  options: {
    python: { type: 'string', default: 'python3' },
    runs: { type: 'string', default: '3' },
    tiny: { type: 'boolean', default: false },
  },
})
const ROWS = {
  '1 kB of text': { warmup: 60 * BATCH, jobs: 160 * BATCH },
  '150 kB of bytes': { warmup: 6 * BATCH, jobs: 24 * BATCH, inputBytes: 150_000 },
}

installPeers()
console.log('| Input | Bare loop | Holdfast | BullMQ |\n|---|--:|--:|--:|')
for (const [name, row] of Object.entries(ROWS)) {
  const size = values.tiny && { warmup: BATCH, jobs: 4 * BATCH }
  const settings = { ...row, ...size, python: values.python, model: 'stand-in' }
  const cells = await measure(['bare', 'holdfast', 'bullmq'], settings, values.tiny ? 1 : Number(values.runs))
  console.log(`| ${[name, ...cells].join(' | ')} |`)
}
