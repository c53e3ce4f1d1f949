// A handler for one job or a batch. It appends a line per job to the file `runs`, and blocks until `release` exists.
import { appendFileSync, existsSync } from 'node:fs'
import { blockUntil } from '../block.mjs'

export default function blocks(inputOrJobs, ctx) {
  const jobs = Array.isArray(inputOrJobs) ? inputOrJobs : [{ id: ctx.jobId, input: inputOrJobs }]
  for (const { id, input } of jobs) appendFileSync(input.runs, `${id}\n`)
  blockUntil(() => jobs.every(({ input }) => existsSync(input.release)))
}
