// Takes the dashboard screenshots for README.md and docs/operations/dashboard.md, in both themes: node scripts/picture.mjs
// Pass names, such as `machine`, to take only those pictures.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { runnerImport } from 'vite'
import { connect } from '../dist/src/index.js'
import { toNodeHandler } from '../dist/src/integrations/adapters/node.js'
import { durableActor, handleMachine } from '../dist/src/integrations/xstate/index.js'
import { order } from '../examples/order-machine/order.mjs'
import { openShop } from './picture-shop.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const BYTES_MAX = 75_000
const WINDOW = { viewport: { width: 1120, height: 580 }, deviceScaleFactor: 1.5, reducedMotion: 'reduce' }
const SCENES = {
  demo: openDemo,
  dashboard: openOverview,
  machine: openOrder,
}

const { module: support } = await runnerImport(`${root}test/support/chromium.ts`, { logLevel: 'error' })
const browser = await support.launchChromium()
try {
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(SCENES))
    await takePictures(name, await SCENES[name]())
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

/** The shop fills faster than the dashboard scans its dead letters, so this waits until both counts agree. */
async function openOverview() {
  const shop = await openShop()
  const get = async (path) => (await shop.dashboard(new Request(`http://localhost/api/${path}`))).json()
  while ((await get('causes')).looked < (await get('overview')).counts.dlq.count) await setTimeout(500)
  const window = { viewport: { width: 1200, height: 820 }, deviceScaleFactor: 1 }
  return { ...shop, path: '/', readySelector: '.chart canvas', window }
}

/** Returns the page of an order of the example. No worker renders its invoice, so the order stays in that state. */
async function openOrder() {
  const hf = await connect('memory:')
  await hf.worker({ handlers: [handleMachine(order)] })
  const actor = durableActor(hf, order, 'order-17')
  await actor.start({ number: '17', total: 48, payBy: Date.now() + 3_600_000 })
  await actor.send({ type: 'PAY', card: 'valid' })
  await actor.waitFor((snapshot) => snapshot.matches('preparing'))
  await (await actor.send({ type: 'PACK' })).result()
  return {
    path: '/entities/default/order/entity?key=order-17',
    readySelector: '.statechart',
    window: { viewport: { width: 1200, height: 1150 }, deviceScaleFactor: 1 },
    cropSelector: '.machine',
    bytesMax: 50_000,
    dashboard: hf.dashboard({ authorize: () => 'act' }),
    close: () => hf.close({ deadline: '1s' }),
  }
}

async function takePictures(name, { bytesMax = BYTES_MAX, ...scene }) {
  const server = createServer(toNodeHandler(scene.dashboard))
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
  try {
    const page = await browser.newPage({ ...WINDOW, ...scene.window })
    await page.goto(`http://127.0.0.1:${server.address().port}${scene.path}`)
    await page.locator(scene.readySelector).first().waitFor()
    for (const colorScheme of ['light', 'dark']) {
      await page.emulateMedia({ colorScheme })
      const area = scene.cropSelector === undefined ? page : page.locator(scene.cropSelector)
      const packed = await toWebp(await area.screenshot())
      if (packed.length > bytesMax)
        throw new Error(`the ${colorScheme} picture has ${packed.length} bytes; the limit is ${bytesMax}`)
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
