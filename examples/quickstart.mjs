// Follows one job on a SQLite file: it is validated, fails once, is retried, and is then explained.
// Run: node examples/quickstart.mjs
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, defineJob, handle, retry } from 'holdfast'

// Holdfast logs failed attempts to standard error. The failure in this example is intentional.
process.env.HOLDFAST_LOG ??= 'silent'

const folder = mkdtempSync(join(tmpdir(), 'holdfast-'))
const greet = defineJob('greet', { retry: retry.fixed(3, '100ms'), timeout: '5s' })

const hf = await connect(`sqlite:${join(folder, 'jobs.db')}`)

// The job is on disk when enqueue resolves. The idempotency key prevents a duplicate job.
const job = await hf.enqueue(greet, { name: 'Ada' }, { idempotencyKey: 'greet:ada' })
const again = await hf.enqueue(greet, { name: 'Ada' }, { idempotencyKey: 'greet:ada' })
console.log(`enqueued ${job.id}; enqueueing again returns the same job: ${again.id === job.id}`)

// The worker runs in this process, but it could run in any process that connects to the same URL.
const worker = await hf.worker({
  handlers: [
    handle(greet, ({ name }, ctx) => {
      if (ctx.attempt === 1) throw new Error('the greeting service is unavailable')
      return `hello ${name}`
    }),
  ],
})

console.log(`failed once, then: ${await job.result({ timeout: '30s' })}`)

const story = await hf.explain(job.id)
console.log(story.summary)
for (const { kind, state, error } of story.events) {
  console.log(`  ${kind} ${state}${error === null ? '' : ` (${error.code}: ${error.message})`}`)
}
const { counts } = await hf.stats()
console.log(`${counts.completed} completed, ${counts.dlq} dead-lettered`)

await worker.stop()
await hf.close()
rmSync(folder, { recursive: true })
