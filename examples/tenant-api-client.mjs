// Calls an API that has a quota per tenant. The queue serves the tenants in turn and limits the rate of each. When the
// API still answers 429, only that tenant is paused, and no job uses an attempt.
//
//   node examples/tenant-api-client.mjs
import { once } from 'node:events'
import { createServer } from 'node:http'
import { connect, defineJob, handle, RateLimited, retry } from 'holdfast'

// A mock API. After six calls from a tenant, it rejects that tenant's calls for one second.
const usage = { acme: { synced: 0, rejected: 0 }, globex: { synced: 0, rejected: 0 } }
const blockedUntil = new Map()
const api = createServer((request, response) => {
  const tenant = request.url.slice(1)
  const counts = usage[tenant]
  if (counts === undefined) return response.writeHead(404).end()
  if (counts.synced === 6 && !blockedUntil.has(tenant)) blockedUntil.set(tenant, Date.now() + 1_000)
  if (Date.now() < (blockedUntil.get(tenant) ?? 0)) {
    counts.rejected += 1
    return response.writeHead(429, { 'retry-after': '1' }).end()
  }
  counts.synced += 1
  return response.writeHead(204).end()
})
await once(api.listen(0, '127.0.0.1'), 'listening')

// Each job has a single attempt, so a 429 that counted as a failure would dead-letter it.
const sync = defineJob('crm.sync', { queue: 'api', concurrencyKey: ({ tenant }) => tenant, retry: retry.none() })

const syncContact = handle(sync, async ({ tenant }, ctx) => {
  const url = `http://127.0.0.1:${api.address().port}/${tenant}`
  const response = await fetch(url, { method: 'POST', signal: ctx.signal })
  if (response.status === 429) throw new RateLimited(response.headers.get('retry-after'))
  if (!response.ok) throw new Error(`the API returned ${response.status}`)
})

const hf = await connect('memory:')
await hf.setPolicy('api', { fair: true, ratePerKey: { limit: 20, per: '1s', burst: 2 } })
const tenants = [...Array(12).fill('acme'), ...Array(4).fill('globex')]
const jobs = await hf.enqueueMany(tenants.map((tenant) => ({ job: sync, input: { tenant } })))

const worker = await hf.worker({ handlers: [syncContact], concurrency: 4 })
await Promise.all(jobs.map(({ id }) => hf.result(id)))
await worker.stop()

for (const [tenant, { synced, rejected }] of Object.entries(usage))
  console.log(`${tenant}: ${synced} synced, ${rejected} rejected with 429`)
const records = await Promise.all(jobs.map(({ id }) => hf.get(id)))
console.log(`${records.filter(({ attempts }) => attempts === 1).length} of ${jobs.length} jobs used one attempt`)

await hf.close()
api.close()
