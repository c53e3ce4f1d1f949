/**
 * Applications often use fake timers in their tests. The engine must keep running, and the memory store must follow the
 * fake `Date`.
 */
import { spawnSync } from 'node:child_process'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { connect, defineJob, handle } from 'holdfast'
import { afterEach, expect, test, vi } from 'vitest'

// Guarantees: W13.

const DIST = process.env.HOLDFAST_DIST ?? fileURLToPath(new URL('../../../dist', import.meta.url))
const remind = defineJob<{ readonly name: string }, string>('remind')
const handlers = [handle(remind, ({ name }) => name)]

afterEach(() => {
  vi.useRealTimers()
})

test('keeps working under fake timers, and runs a delayed job when the fake Date reaches its time', async () => {
  // Fake everything except `nextTick`, which vitest needs.
  vi.useFakeTimers({
    toFake: [
      'setTimeout',
      'clearTimeout',
      'setInterval',
      'clearInterval',
      'setImmediate',
      'clearImmediate',
      'queueMicrotask',
      'performance',
      'hrtime',
      'Date',
    ],
  })
  const hf = await connect('memory:')
  const job = await hf.enqueue(remind, { name: 'Ada' }, { delay: '1d' })
  expect(await hf.runUntilEmpty({ handlers })).toBe(0)
  vi.advanceTimersByTime(86_400_000)
  expect(await hf.runUntilEmpty({ handlers })).toBe(1)
  expect(await job.result()).toBe('Ada')
  const worker = await hf.worker({ handlers })
  expect(await (await hf.enqueue(remind, { name: 'Grace' })).result()).toBe('Grace')
  await worker.stop()
  await hf.close()
})

test('rejects with TIMERS_REPLACED if the timers were replaced before the package was loaded', () => {
  // Use a child process, because this process has already loaded the package.
  const script = `
    globalThis.setTimeout = () => ({ unref() {} })
    const { connect } = await import(${JSON.stringify(pathToFileURL(`${DIST}/src/index.js`))})
    await connect('memory:').then(() => console.log('connected'), ({ code }) => console.log(code))
    process.exit()`
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '--eval', script], { encoding: 'utf8' })
  expect(stdout.trim()).toBe('TIMERS_REPLACED')
})
