/** Runs `holdfast inspect` in a browser. A local page with the receiver of `@statelyai/inspect` replaces Stately's. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { build } from 'esbuild'
import { expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../../support/chromium.ts'
import { cliOnFile, startCli, temporaryFolder } from '../../support/cli.ts'

const cli = await cliOnFile(join(temporaryFolder(), 'jobs.db'))

async function serveReceiver(): Promise<string> {
  const contents = `import { createBrowserReceiver } from '@statelyai/inspect'
    createBrowserReceiver().subscribe(({ snapshot }) => snapshot && document.body.append(snapshot.value + ' '))`
  const { outputFiles } = await build({ stdin: { contents, resolveDir: process.cwd() }, bundle: true, write: false })
  const server = createServer(({ url }, response) =>
    response.end(url === '/page.js' ? outputFiles[0]?.text : '<!doctype html><body><script src="/page.js"></script>'),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

test('shows a job of another process, only with the key, and again after a reload', async () => {
  const receiver = await serveReceiver()
  const { id } = await cli.json('enqueue', 'mail', '{}')
  const command = startCli(['inspect', id, '--url', cli.url, '--inspector', receiver])
  onTestFinished(() => void command.child.kill('SIGKILL'))
  let output = ''
  command.child.stdout?.on('data', (text: string) => {
    output += text
  })
  await command.said('Ctrl-C')
  const { href, hostname, origin, search } = new URL(output.split('\n', 1)[0] ?? '')
  expect(hostname).toBe('127.0.0.1')
  for (const path of ['/', '/events', `/events?key=${'x'.repeat(32)}`])
    expect((await fetch(origin + path)).status).toBe(403)
  expect((await fetch(`${origin}/events${search}`, { headers: { origin: receiver } })).status).toBe(403)

  const browser = await launchChromium()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  const shows = (text: string) => page.frameLocator('iframe').getByText(text, { exact: true }).waitFor()
  await page.goto(href)
  await shows('new queued')
  expect(await page.frames()[1]?.evaluate('document.referrer')).toBe('')
  await cli.text('cancel', id)
  await shows('new queued cancelled')
  await page.reload()
  await shows('new queued cancelled')
  command.child.kill('SIGINT')
  expect(await command.ended).toMatchObject({ code: 0, stderr: '' })
  await page.getByText('Disconnected').waitFor()
})

test.each([
  [[], 'either a job ID or --queue'],
  [['a', '--queue', 'b'], 'either a job ID or --queue'],
  [['emails'], 'pass --queue'],
  [['a', '--inspector', 'page.html'], 'expected an http or https URL'],
])('rejects the arguments %j', async (args, message) => {
  expect((await cli.run('inspect', ...args)).stderr).toContain(message)
})
