// The Holdfast side of `threads-noop`. Handler threads start before timing begins. Like the peer in
// ../peer/queue.mjs, the worker serves one queue, which is paused and filled after the warm-up.
import { inThread } from '../holdfast.mjs'
import { fill, noop, open, perSecond, prove } from '../scenario/shared.mjs'

export async function runInThreads(options, module) {
  const hf = await open(options)
  const worker = await hf.worker({
    handlers: [inThread(noop, module)],
    concurrency: options.concurrency,
  })
  const warmUps = options.concurrency * options.warmUps
  await completed(worker, warmUps, () => fill(hf, warmUps, options.payloadBytes))
  await hf.pause('default')
  await fill(hf, options.jobs, options.payloadBytes)
  const startedAt = performance.now()
  await completed(worker, options.jobs, () => hf.resume('default'))
  const elapsed = performance.now() - startedAt
  await worker.stop()
  prove('threads', options.jobs - (await hf.stats('default')).counts.queued, options.jobs)
  await hf.close()
  return perSecond(options.jobs, elapsed)
}

/** Calls `start` and waits until the worker has stored `count` completions. */
export async function completed(worker, count, start) {
  let done = 0
  const all = new Promise((resolve) => {
    const listener = () => {
      done += 1
      if (done < count) return
      worker.off('completed', listener)
      resolve()
    }
    worker.on('completed', listener)
  })
  await start()
  await all
}
