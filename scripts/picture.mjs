// Takes the dashboard screenshots for README.md and docs/guides/dashboard.md, in both themes: node scripts/picture.mjs
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runnerImport } from 'vite'
import { toNodeHandler } from '../dist/src/adapters/node.js'
import { connect } from '../dist/src/index.js'
import { openShop } from './picture-shop.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const BYTES_MAX = 75_000
const WINDOW = { viewport: { width: 1120, height: 580 }, deviceScaleFactor: 1.5, reducedMotion: 'reduce' }

const { module: support } = await runnerImport(`${root}test/support/chromium.ts`, { logLevel: 'error' })
const browser = await support.launchChromium()
try {
  await takePictures('demo', await openDemo())
  await takePictures('dashboard', { ...(await openShop()), path: '/', readySelector: '.chart canvas' })
} finally {
  await browser.close()
}

/** Runs the demo, and returns the page of the job that crashes its thread. */
async function openDemo() {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-picture-'))
  const url = `sqlite:${join(folder, 'holdfast-demo.db')}`
  execFileSync(process.execPath, [`${root}dist/src/cli/main.js`, 'demo', '--url', url], { stdio: 'ignore' })
  const hf = await connect(url)
  const { jobs } = await hf.list({ state: 'dlq' })
  return {
    path: `/jobs/${jobs.find(({ attempts }) => attempts > 0).id}`,
    readySelector: '.attempts',
    dashboard: hf.dashboard({ authorize: () => 'act' }),
    close: () => hf.close().finally(() => rmSync(folder, { recursive: true })),
  }
}

async function takePictures(name, scene) {
  const server = createServer(toNodeHandler(scene.dashboard))
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
  try {
    const page = await browser.newPage(WINDOW)
    await page.goto(`http://127.0.0.1:${server.address().port}${scene.path}`)
    await page.locator(scene.readySelector).first().waitFor()
    for (const colorScheme of ['light', 'dark']) {
      await page.emulateMedia({ colorScheme })
      const packed = await toWebp(await page.screenshot())
      if (packed.length > BYTES_MAX)
        throw new Error(`the ${colorScheme} picture has ${packed.length} bytes; the limit is ${BYTES_MAX}`)
      writeFileSync(`${root}docs/images/${name}-${colorScheme}.webp`, packed)
    }
  } finally {
    server.closeAllConnections()
    server.close()
    await scene.close()
  }
}

/** Encodes in the browser, to avoid a dependency on an image library. */
async function toWebp(png) {
  const page = await browser.newPage()
  const text = await page.evaluate(
    async (source) => {
      const image = await createImageBitmap(await (await fetch(source)).blob())
      const canvas = document.createElement('canvas')
      Object.assign(canvas, { width: image.width, height: image.height })
      canvas.getContext('2d').drawImage(image, 0, 0)
      return canvas.toDataURL('image/webp', 0.84)
    },
    `data:image/png;base64,${png.toString('base64')}`,
  )
  await page.close()
  return Buffer.from(text.slice(text.indexOf(',') + 1), 'base64')
}
