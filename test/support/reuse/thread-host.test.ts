/** Tests that a reused thread keeps nothing of its earlier runs. */
import { once } from 'node:events'
import { MessageChannel, Worker } from 'node:worker_threads'
import { expect, onTestFinished, test } from 'vitest'

test('clears the timers of every run, so that a closed lease thread never connects', async () => {
  const host = new Worker(new URL('./thread-host.mjs', import.meta.url))
  onTestFinished(async () => void (await host.terminate()))
  const entry = new URL('./timer-entry.mjs', import.meta.url).href
  for (let run = 0; run < 3; run += 1) {
    const { port1, port2 } = new MessageChannel()
    host.postMessage({ entry, port: port2 }, [port2])
    const [[report]] = await Promise.all([once(port1, 'message'), once(host, 'message')])
    expect(report).toEqual({ timers: 0 })
  }
})
