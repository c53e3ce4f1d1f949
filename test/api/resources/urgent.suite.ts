/** Tests that slow small jobs do not start ahead of a big job with a higher priority. */
import { defineJob, handle, type JobContract, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { HeldJobs, times } from './held-jobs.ts'

const [big, small, mail] = [defineJob('big'), defineJob('small'), defineJob('mail')]

const entry = (job: JobContract, priority: number) => ({ job, input: 0, options: { priority, retry: retry.none() } })

const handlersOf = (held: HeldJobs) => [
  handle(big, held.run, { needs: { cpu: 4 } }),
  handle(small, held.run, { needs: { cpu: 1 } }),
]

export function urgentSuite({ harness }: SuiteContext): void {
  async function setUp() {
    let reads = 0
    const hf = await harness().connect({
      wrap: (backend) =>
        over(backend, {
          call: (type, request) => {
            if (type === 'queue.front') reads += 1
            return backend.call(type, request)
          },
        }),
    })
    /** The second read shows that the worker has acted on the first. */
    const untilDecided = (): Promise<unknown> => {
      const before = reads
      return eventually((see) => see(reads) >= before + 2, 'two reads of the front')
    }
    return { hf, held: new HeldJobs(), untilDecided }
  }

  // Guarantees: W16, W17.
  it.each([
    ['ready', 5, 0, []],
    ['ready', 0, -5, []],
    ['skipped', 5, 0, [handle(mail, () => {})]],
  ])('starts a %s big job of priority %i before small jobs of priority %i', async (_state, high, low, others) => {
    const { hf, held, untilDecided } = await setUp()
    await hf.setPolicy('default', { rate: { limit: 7, per: '24h' } })
    await hf.enqueueMany([...times(4, entry(small, low)), ...times(2, entry(small, high + 1)), entry(big, high)])
    await harness().worker(hf, { handlers: [...handlersOf(held), ...others], resources: { cpu: 4 } })
    await held.until('small', 'small')
    await untilDecided()
    expect(held.started).toHaveLength(2)
    await held.finish('small')
    await held.finish('small')
    await held.finish('big')
    await held.until(...times(4, 'small'))
  })

  it('gives small jobs the capacity that urgent big jobs cannot use', async () => {
    const { hf, held } = await setUp()
    await hf.enqueueMany([entry(small, 9), ...times(2, entry(big, 5)), ...times(9, entry(small, 0))])
    await harness().worker(hf, { handlers: handlersOf(held), resources: { cpu: 6 } })
    await held.until('big', 'small', 'small')
  })

  it('resumes small jobs when another worker takes the urgent big job', async () => {
    const { hf, held, untilDecided } = await setUp()
    await hf.enqueueMany([entry(small, 9), entry(big, 5), ...times(3, entry(small, 0))])
    await harness().worker(hf, { handlers: handlersOf(held), resources: { cpu: 4 }, poll: '1m' })
    await untilDecided()
    expect(held.types).toEqual(['small'])
    await harness().worker(await harness().connect(), { handlers: [handle(big, () => {})] })
    await held.until(...times(4, 'small'))
  })
}
