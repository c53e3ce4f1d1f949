/** Runs examples/python-model with real PyTorch on the CPU. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { install } from '../../../scripts/conda.mjs'
import { temporaryFolder } from '../../support/cli.ts'
import { installExamples } from '../../support/examples.ts'

const INSTALL_MS = 900_000
const cwd = temporaryFolder()

it('the example embeds texts with the model of the guide', { timeout: INSTALL_MS }, async () => {
  installExamples(cwd)
  const guide = readFileSync(new URL('../../../docs/guides/python.md', import.meta.url), 'utf8')
  expect(guide).toContain(readFileSync(join(cwd, 'examples/python-model/model.py'), 'utf8'))
  const args = ['examples/python-model/app.mjs', install('python=3.12', 'pytorch-cpu', 'numpy')]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd, env: { PATH: process.env.PATH } })
  expect(stdout).toMatch(/^'a durable job queue': 256 floats, similarity 1\.00\n.*: 256 floats, similarity 0\.[89]/)
  expect(stdout).toMatch(/in prepare.*ValueError: the text is empty.*'fresh bread': 256 floats, similarity -?0\.[0-2]/s)
})
