/** Reads the key that a dashboard without `authorize` prints. */
import { vi } from 'vitest'

/** Returns what `mount` writes to stderr and stdout, which are terminals or pipes during the call. */
export function printedBy(mount: () => unknown, { isTTY }: { readonly isTTY: boolean }): string {
  const streams = [process.stderr, process.stdout]
  const earlier = streams.map((stream) => stream.isTTY)
  const spies = streams.map((stream) => vi.spyOn(Object.assign(stream, { isTTY }), 'write').mockReturnValue(true))
  try {
    mount()
    return spies.flatMap((spy) => spy.mock.calls.map(([text]) => text)).join('')
  } finally {
    for (const spy of spies) spy.mockRestore()
    for (const [index, stream] of streams.entries()) Object.assign(stream, { isTTY: earlier[index] })
  }
}

export function printedKey(mount: () => unknown): string {
  const key = /\?key=([\w-]{32})$/m.exec(printedBy(mount, { isTTY: true }))?.[1]
  if (key === undefined) throw new Error('no key was printed')
  return key
}
