/**
 * Tests a module that fails to load in a replacement thread or process. The pool tries another one, and after that the
 * jobs wait without using attempts.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { connect, defineJob, type Holdfast, handle, inThread } from 'holdfast'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { retryUntil } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'

// Guarantees: F16.

let folder: string
let hf: Holdfast
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'holdfast-load-'))
  hf = await connect('memory:')
})
afterEach(async () => {
  await hf.close({ deadline: 100 })
  rmSync(folder, { recursive: true, force: true })
})

/** Creates a module that throws while loading, as many times as its counter file says. */
function moduleThatFails(name = 'handler') {
  const count = join(folder, `${name}.count`)
  const path = join(folder, `${name}.mjs`)
  const fail = (times: number): void => writeFileSync(count, String(times))
  fail(0)
  writeFileSync(
    path,
    `import { readFileSync, writeFileSync } from 'node:fs'
const left = Number(readFileSync(${JSON.stringify(count)}, 'utf8'))
if (left > 0) {
  // An endless count is not written back, which could undo the test's reset.
  if (left < Infinity) writeFileSync(${JSON.stringify(count)}, String(left - 1))
  throw new Error('a transient failure')
}
export default (input) => {
  if (input === 'dies') process.exit(1)
}
`,
  )
  return { url: pathToFileURL(path), fail, left: () => Number(readFileSync(count, 'utf8')) }
}

const task = defineJob<string>('task')

it.each(['thread', 'process'] as const)(
  'one failed import after a %s has died does not use an attempt of any job',
  async (kind) => {
    const module = moduleThatFails()
    await hf.worker({ handlers: [inThread(task, module.url, { isolation: kind })], concurrency: 1 })
    module.fail(1)
    const bad = await hf.enqueue(task, 'dies', { maxAttempts: 1 })
    const jobs = await hf.enqueueMany(Array.from({ length: 50 }, () => ({ job: task, input: 'fine' })))
    await retryUntil(async (see) => see((await hf.stats()).counts.completed) === 50, 'all have ended')
    for (const { id } of jobs) expect(await hf.get(id)).toMatchObject({ state: 'completed', attempts: 1 })
    expect(await hf.get(bad.id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'PANIC' } })
    expect(module.left()).toBe(0)
  },
)

it.each(['thread', 'process'] as const)(
  'while no %s can load the module, its jobs wait without using attempts, other jobs run, and health() reports why',
  async (kind) => {
    const module = moduleThatFails()
    const other = defineJob<string>('other')
    const handlers = [inThread(task, module.url, { isolation: kind }), handle(other, () => {})]
    await hf.worker({ handlers, concurrency: 1, poll: 50 })
    module.fail(Infinity)
    await hf.enqueue(task, 'dies', { maxAttempts: 1 })
    const { id } = await hf.enqueue(task, 'fine')
    const { problems } = await retryUntil(async () => {
      const health = await hf.health()
      return health.problems.join().includes('are blocked:') ? health : undefined
    }, 'health() reports the failure')
    expect(problems.join()).toContain("jobs of type 'task' are blocked: handler module")
    expect(problems.join()).toContain('a transient failure')
    await (await hf.enqueue(other, 'at once')).result()
    // Each time the backoff ends, the job is claimed and released again.
    await expectEventually(() => hf.get(id)).toMatchObject({ state: 'queued', attempts: 0 })
    module.fail(0)
    await retryUntil(async (see) => see((await hf.get(id))?.state) === 'completed', 'it has run')
    expect(await hf.get(id)).toMatchObject({ attempts: 1 })
    expect((await hf.health()).ok).toBe(true)
  },
)

it('keeps running a job type in one queue while its module for another queue cannot be loaded', async () => {
  const [broken, working] = [moduleThatFails('broken'), moduleThatFails('working')]
  const elsewhere = defineJob<string>(task.type, { queue: 'elsewhere' })
  const handlers = [inThread(task, broken.url), inThread(elsewhere, working.url)]
  await hf.worker({ handlers, concurrency: 1, poll: 50 })
  broken.fail(Infinity)
  await hf.enqueue(task, 'dies', { maxAttempts: 1 })
  await hf.enqueue(task, 'fine')
  const isBlocked = async (): Promise<boolean> => (await hf.health()).problems.join().includes('are blocked:')
  await retryUntil(async () => (await isBlocked()) || undefined, 'health() reports the failure')
  await (await hf.enqueue(elsewhere, 'fine')).result()
  expect(await isBlocked()).toBe(true)
})
