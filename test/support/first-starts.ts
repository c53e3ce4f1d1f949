/** Starts several processes that open one store simultaneously. Each enqueues a job and runs a worker. */
import { expect } from 'vitest'
import type { Child } from './child.ts'
import { retryUntil } from './event.ts'
import type { Stage } from './stage.ts'

/** Returns when every job has run exactly once. The processes keep running. */
export async function firstStarts(stage: Stage, url: string, count: number): Promise<readonly Child[]> {
  const children = Array.from({ length: count }, () => stage.child('starter.mjs', url))
  await Promise.all(children.map((child) => child.line('opened')))
  for (const child of children) child.send('go')
  const ran = (): string[] => children.flatMap(({ lines }) => lines.filter((line) => line.startsWith('ran')))
  await retryUntil((see) => see(ran().length) >= count, 'all have run')
  expect(new Set(ran()).size).toBe(count)
  expect(children.map(({ errors }) => errors).join('')).toBe('')
  return children
}
