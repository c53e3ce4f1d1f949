/** Checks that `leaver.mjs` exits by itself after it closes the store or finds it unavailable. */
import { expect } from 'vitest'
import type { Child } from './child.ts'
import type { FaultProxy } from './servers/proxy.ts'

/** The time allowed between the script's last line and its exit. */
export const LINGER_MS = 1_000
/** The 2 s stop deadline and the wait after it, plus a margin for a busy machine. */
const STOP_MS = 4_000

/** Returns how long the process took to exit, and checks that it had no unhandled errors. */
export async function lingeredMs(child: Child): Promise<number> {
  const at = async (word: string): Promise<number> => Number((await child.line(word)).split(' ')[1])
  const [closed, exit] = [await at('closed'), await at('exit')]
  await child.exited
  expect(child.lines.filter((line) => line.startsWith('unhandled'))).toEqual([])
  return exit - closed
}

export const OUTAGE_KINDS = ['cut', 'blackhole'] as const

/** Checks that the worker stops within its deadline and its process exits while the server is unavailable. */
export async function stopsDuringOutage(
  child: Child,
  proxy: FaultProxy,
  how: (typeof OUTAGE_KINDS)[number],
): Promise<void> {
  await child.line('ready')
  if (how === 'cut') {
    proxy.set('refuse')
    proxy.reset()
  } else proxy.set('blackhole')
  child.send('stop')
  const [, stopMs] = (await child.line('stopped')).split(' ')
  expect(Number(stopMs)).toBeLessThan(STOP_MS)
  expect(await lingeredMs(child)).toBeLessThan(LINGER_MS)
}
