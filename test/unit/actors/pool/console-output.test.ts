/** The console output of threads and processes arrives completely, and its backlog is limited. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { OutputSink } from '#dist/src/actors/pool/output-sink.js'
import { handlerUrl } from '../../../support/thread-pool.ts'
import { TOTAL_MS } from '../../../support/wait.ts'
import { DIST } from '../../../system/bundle/bundle.ts'

const built = (file: string): string => JSON.stringify(pathToFileURL(join(DIST, 'src', file)).href)

describe.each(['thread', 'process'])('a %s', (kind) => {
  it.each(['return', 'exit', 'kill'])('loses no output of synchronous work that ends by %s', (end) => {
    const program = `import { PoolActor } from ${built('actors/pool/pool-actor.js')}
      import { systemTimers } from ${built('core/clock.js')}
      import { parseIsolation } from ${built('definitions/isolation.js')}
      const module = new URL(${JSON.stringify(handlerUrl('prints.mjs').href)})
      const isolation = parseIsolation({ isolation: '${kind}' }, 'inThread')
      const pool = new PoolActor({ threads: 1, timers: systemTimers, modules: [{ module, isolation }] })
      const keepAlive = setInterval(() => {}, 60_000)
      await pool.start()
      const job = { jobId: 'a/1', metadata: null, traceId: null, deadlineAt: null }
      const task = { module, isolation, job, input: { lines: 1000, end: '${end}' } }
      await new Promise((resolve) => pool.run(task, { log: resolve }).outcome.then(resolve))
      await pool.stop()
      clearInterval(keepAlive)`
    const options = { encoding: 'utf8', timeout: TOTAL_MS, maxBuffer: 2 ** 23 } as const
    const { status, stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], options)
    const lines = Array.from({ length: 1_000 }, (_, line) => String(line).padEnd(500, 'é'))
    const isComplete = stdout === [...lines, 'x'.repeat(600_000), ''].join('\n')
    expect({ status, stderr, isComplete }).toEqual({ status: 0, stderr: 'summary\n', isComplete: true })
  })
})

it('limits the backlog of a stalled reader, and retains the last lines', async () => {
  const destination = new PassThrough()
  const sink = new OutputSink(() => destination)
  const mebibyte = Buffer.alloc(2 ** 20, 'x').fill('\n', 2 ** 20 - 1)
  for (let count = 0; count < 20; count += 1) sink.write(mebibyte)
  sink.write(Buffer.from('summary\n'))
  expect(destination.writableLength).toBeLessThanOrEqual(16 * 2 ** 20)
  destination.once('drain', () => {
    sink.write(Buffer.from('later\n'))
    destination.end()
  })
  const rest = Buffer.concat(await destination.toArray()).subarray(16 * 2 ** 20)
  expect(String(rest)).toMatch(/^\n\[output truncated: dropped 4194304 bytes .*\]\nsummary\nlater\n$/)
})
