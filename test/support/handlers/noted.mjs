// Records each run in the ledger named by the environment. The first load after the failure file is written throws.
import { openSync, rmSync, writeSync } from 'node:fs'

const { LEDGER, BAD_IMPORT } = process.env
let isBad = true
try {
  rmSync(BAD_IMPORT)
} catch {
  isBad = false
}
if (isBad) throw new Error('the registry did not answer')
const file = openSync(LEDGER, 'a')

/**
 * @param {{ readonly endsThread?: boolean }} input
 * @param {import('holdfast').JobContext} ctx
 */
export default (input, { jobId, attempt, leaseEpoch }) => {
  writeSync(file, `start ${jobId} ${attempt} ${leaseEpoch} ${process.pid}\n`)
  if (input.endsThread && attempt === 1) process.exit(1)
  writeSync(file, `end ${jobId} ${attempt} ${leaseEpoch} ${process.pid}\n`)
  return leaseEpoch
}
