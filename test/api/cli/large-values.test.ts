/** The CLI shows the size of a large value, and saves it to a file. It marks the lost parts of an output. */
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { connect, defineJob, handle } from 'holdfast'
import { expect, test } from 'vitest'
import { runInProcess, temporaryFolder } from '../../support/cli.ts'

const folder = temporaryFolder()

test('job shows the size of large values, saves them, and replaces no file', async () => {
  const [url, input, output] = [`sqlite:${join(folder, 'jobs.db')}`, join(folder, 'in.jpg'), join(folder, 'out.json')]
  const [photo, text, ocr] = [randomBytes(1_500_000), 'x'.repeat(2_500_000), defineJob('ocr')]
  const hf = await connect(url)
  const { id } = await hf.enqueue(ocr, photo)
  const show = (...flags: string[]) => runInProcess(['job', id, '--url', url, ...flags])
  expect((await show('--save-output', output)).stderr).toContain('no stored output')
  await hf.runUntilEmpty({ handlers: [handle(ocr, () => text)] })
  await hf.close()

  const { stdout } = await show('--save-input', input, '--save-output', output)
  expect(stdout).toMatch(/input +\(1\.5 MB; download it with --save-input FILE\)\n *output +\(2\.5 MB;/)
  expect((await show('--save-output', input)).code).toBe(2)
  expect(photo.equals(readFileSync(input))).toBe(true)
  expect(JSON.parse(readFileSync(output, 'utf8'))).toBe(text)
  expect(JSON.parse((await show('--json')).stdout).output).toBe(text)
})

test('job shows a lost part of an output as left out', async () => {
  const [url, quote] = [`sqlite:${join(folder, 'lost.db')}`, defineJob('quote')]
  const hf = await connect(url)
  const { id } = await hf.enqueue(quote, null)
  await hf.runUntilEmpty({ handlers: [handle(quote, () => ({ total: 5, price: Promise.resolve(5) }))] })
  await hf.close()

  const output = { total: 5, price: { $holdfast$leftOut: 'a promise' } }
  expect((await runInProcess(['job', id, '--url', url])).stdout).toContain(JSON.stringify(output))
  expect(JSON.parse((await runInProcess(['job', id, '--url', url, '--json'])).stdout).output).toEqual(output)
})
