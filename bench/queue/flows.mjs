// Runs the `flow` scenario on a peer. In each flow, one job waits for three others in the same queue.
import { BATCH, PARTS } from '../scenario/flow.mjs'
import { inputOf, perSecond, prove } from '../scenario/shared.mjs'

export async function flows(module, options) {
  const { jobs, payloadBytes, concurrency } = options
  const queue = await module.open({ ...options, name: 'flows' })
  const producer = await module.openFlows({ ...options, name: 'flows' })
  const startedAt = performance.now()
  for (let from = 0; from < jobs; from += BATCH) {
    const inputs = Array.from({ length: Math.min(BATCH, jobs - from) }, (_, index) =>
      inputOf(payloadBytes, from + index),
    )
    await producer.addMany(inputs, PARTS)
  }
  const addedAt = performance.now()
  let done = 0
  let reached = () => {}
  const all = new Promise((resolve) => {
    reached = resolve
  })
  // A dependent job runs after its dependencies, so the last handler call completes the last flow.
  const worker = await queue.work(concurrency, async () => {
    done += 1
    if (done === jobs * (PARTS + 1)) reached(performance.now())
  })
  worker.start()
  const lastAt = await all
  await worker.stop()
  prove('flow', done, jobs * (PARTS + 1))
  prove('flow', await queue.waiting(), 0)
  await producer.close()
  await queue.close()
  const [added, worked] = [addedAt - startedAt, lastAt - addedAt]
  return {
    value: perSecond(jobs, added + worked),
    extra: { added: perSecond(jobs, added), worked: perSecond(jobs, worked) },
  }
}
