// A refund waits up to three days for approval in a web form. While it waits, the job uses no slot, lease or timer.
// Run: node examples/approval.mjs, then open the link.
// With HOLDFAST_URL=sqlite:./approval.db you can restart the program before you answer.
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { connect, defineJob, handle } from 'holdfast'

process.env.HOLDFAST_LOG ??= 'silent'

const port = Number(process.env.PORT ?? 3000)
const origin = `http://127.0.0.1:${port}`
const refund = defineJob('order.refund', { workflow: true })
const hf = await connect(process.env.HOLDFAST_URL || 'memory:')

const refunder = handle(refund, async ({ order, euros }, ctx) => {
  // Generate random values in a step, so that every run sees the same value.
  const secret = await ctx.step('secret', () => randomUUID())
  await ctx.step('ask', () =>
    console.log(`mail to the manager: please decide at ${origin}/${ctx.recordId}?secret=${secret}`),
  )
  const answer = await ctx.waitFor('decision', { timeout: '3d' })
  if (answer === undefined) return 'the approval timed out'
  if (!answer.isApproved) return `declined by ${answer.by}`
  await ctx.step('pay', ({ key }) => console.log(`the bank pays ${euros} € for ${order}, idempotency key ${key}`))
  return `approved by ${answer.by}`
})

const FORM = `<h1>Refund this order?</h1>
<form method="post">
  <label>Your name <input name="by" required></label>
  <button name="decision" value="approve">Approve</button>
  <button name="decision" value="decline">Decline</button>
</form>`

async function answer(request) {
  const { pathname, searchParams } = new URL(request.url, origin)
  const id = pathname.slice(1)
  const secret = (await hf.steps(id)).find(({ name }) => name === 'secret')
  if (secret?.value !== searchParams.get('secret')) return [404, 'There is no such request.']
  if (request.method !== 'POST') return [200, FORM]
  const form = new URLSearchParams(await text(request))
  const decision = { isApproved: form.get('decision') === 'approve', by: form.get('by') }
  // Signals with the same key are deduplicated, so a double click counts once.
  const outcome = await hf.signal(id, 'decision', decision, { key: 'form' })
  return outcome === 'already_terminal' ? [409, 'This was decided already.'] : [200, 'Thank you.']
}

const server = createServer(async (request, response) => {
  const [status, body] = await answer(request).catch(() => [503, 'Please try again.'])
  response.writeHead(status, { 'content-type': 'text/html; charset=utf-8', connection: 'close' })
  response.end(`<!doctype html><title>Refund</title>${body}`)
})
await once(server.listen(port, '127.0.0.1'), 'listening')
await hf.worker({ handlers: [refunder] })

const job = await hf.enqueue(refund, { order: 'A-17', euros: 420 }, { idempotencyKey: 'refund:A-17' })
if (job.deduplicated) console.log(`existing job: ${(await hf.explain(job.id)).summary}`)
console.log(await job.result({ timeout: '4d' }))

server.close()
await hf.close()
