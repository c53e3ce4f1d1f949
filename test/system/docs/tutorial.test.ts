/** Follows the tutorial: saves its files, runs its `console` blocks in order, and compares the output with the page. */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { expectEventually } from '../../support/expect-eventually.ts'
import { requirePosix } from '../../support/platform.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const page = readFileSync(join(root, 'docs/guides/tutorial.md'), 'utf8')
const env = { PATH: process.env.PATH, HOLDFAST_URL: /^export HOLDFAST_URL=(.+)$/m.exec(page)?.[1] }

interface Command {
  readonly line: string
  readonly output: RegExp
}

/** Lists the commands of the page. In the output that follows a command, `…` stands for any text. */
function commands(): Command[] {
  return [...page.matchAll(/^\$ (.+)\n((?:(?!\$ |```).*\n)*)/gm)].map(([, line = '', shown = '']) => {
    const pattern = shown.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replaceAll('…', '.*')
    return { line, output: new RegExp(shown === '' ? '' : `^${pattern}$`, 's') }
  })
}

/** Converts a command to arguments for Node. `ID` stands for the job id that a script printed last. */
function nodeArguments(line: string, id: string): string[] {
  const words = line.split(' ').map((word) => (word === 'ID' ? id : word.replaceAll("'", '')))
  return words[0] === 'npx' ? [join(root, 'dist/src/cli/main.js'), ...words.slice(2)] : words.slice(1)
}

function createProject(): string {
  const cwd = mkdtempSync(join(tmpdir(), 'holdfast-tutorial-'))
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }))
  mkdirSync(join(cwd, 'node_modules'))
  symlinkSync(root, join(cwd, 'node_modules/holdfast'), 'junction')
  writeFileSync(join(cwd, 'package.json'), '{"type":"module"}')
  for (const [, name = '', code = ''] of page.matchAll(/^```js\n\/\/ (\S+)\n(.*?)^```$/gms)) {
    writeFileSync(join(cwd, name), code)
  }
  return cwd
}

test('the commands of the tutorial print what the page shows', async () => {
  requirePosix('signals')
  const cwd = createProject()
  let id = ''
  let worker: ChildProcess | undefined
  let workerOutput = ''
  const workerPrints = (text: RegExp): Promise<void> => expectEventually(() => workerOutput).toMatch(text)
  onTestFinished(() => void worker?.kill('SIGKILL'))

  for (const { line, output } of commands()) {
    const args = nodeArguments(line, id)
    if (line === 'node worker.js') {
      worker = spawn(process.execPath, args, { cwd, env, stdio: ['ignore', 'pipe', 'ignore'] })
      worker.stdout?.on('data', (chunk: Buffer) => {
        workerOutput += chunk
      })
      await workerPrints(output)
      continue
    }
    if (line.endsWith(' dlq')) await workerPrints(/grace is not an email address/)
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd, env })
    expect(stdout, line).toMatch(output)
    if (line.startsWith('node ')) id = /\w+\/\w{26}/.exec(stdout)?.[0] ?? id
  }

  await workerPrints(/sent a welcome email to grace@example\.org/)
  worker?.kill('SIGINT')
  expect(worker && (await once(worker, 'exit'))).toEqual([0, null])
})
