/** The number of workers, their concurrency, and restarts: a graceful shutdown or a kill, followed by a new process. */
import { fc } from '../../../../support/fast-check.ts'
import type { Feature, Setting } from '../feature.ts'
import type { Run, WorkerProcess } from '../run.ts'

const restart = fc.record({
  afterMs: fc.integer({ min: 0, max: 3_000 }),
  how: fc.constantFrom('stop', 'stop at once', 'kill'),
  downMs: fc.constantFrom(0, 1_500),
})

async function shutDown(run: Run, process: WorkerProcess, how: string): Promise<void> {
  process.isStopping = true
  process.wasKilled = how !== 'stop'
  run.wasAnyWorkerKilled ||= process.wasKilled
  const running = () => run.executions.filter((execution) => execution.process === process && execution.end === null)
  if (running().length > 0) run.reached.add('a restart interrupts a handler')
  if (how === 'kill') await process.kill()
  else await process.hf.close({ deadline: how === 'stop' ? '2s' : 0 })
  for (const execution of running()) run.endExecution(execution, 'killed')
}

export default {
  setting: fc
    .record({
      count: fc.integer({ min: 1, max: 2 }),
      concurrency: fc.constantFrom(6, 2, 1),
      restarts: fc.oneof(
        { withCrossShrink: true },
        fc.array(restart, { maxLength: 0 }),
        fc.array(restart, { maxLength: 3 }),
      ),
    })
    .map(
      ({ count, concurrency, restarts }): Setting => ({
        text: [
          `${count} worker(s) with concurrency ${concurrency}`,
          ...restarts.map(({ afterMs, how, downMs }) => `after ${afterMs} ms ${how}, restart ${downMs} ms later`),
        ].join('; '),
        configure: (run) => Object.assign(run.workerOptions, { count, concurrency }),
        operate: async (run) => {
          for (const [number, { afterMs, how, downMs }] of restarts.entries()) {
            const index = number % count
            await run.sleep(afterMs)
            run.log(`worker ${index}: ${how}`)
            await shutDown(run, run.workers[index] as WorkerProcess, how)
            await run.sleep(downMs)
            await run.startWorker(index)
          }
        },
      }),
    ),
} satisfies Feature
