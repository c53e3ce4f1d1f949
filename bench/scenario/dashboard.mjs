// Measures the time from navigation to the first painted data of each dashboard screen in Chromium, with --jobs waiting
// and as many finished jobs. The result is the slowest screen. Each screen gets a new `holdfast dashboard` process and
// an empty browser cache. With the memory store it gets a new client in this process instead.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { basename } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import { dashboard } from '../../dist/src/adapters/node.js'
import { causeOfJob } from '../../dist/src/dashboard/causes.js'
import { fill } from './dashboard-jobs.mjs'
import { open } from './shared.mjs'

const CLI = fileURLToPath(new URL('../../dist/src/cli/main.js', import.meta.url))

/** The path of each screen, its data route, and the element that shows the data. */
const screensOf = ({ id, cause }) => ({
  overview: ['/', 'overview', '.figure'],
  lanes: ['/queues', 'queues', 'tbody tr'],
  lane: ['/queues/lane-3', 'queues/lane-3', '.facts'],
  jobs: ['/jobs', 'jobs', 'tbody tr'],
  queued: ['/jobs?state=queued', 'jobs', 'tbody tr'],
  completed: ['/jobs?state=completed', 'jobs', 'tbody tr'],
  job: [`/jobs/${id}`, `jobs/${id}`, '.why'],
  dead: ['/dead', 'causes', 'tbody tr'],
  cause: [`/dead/${cause}`, 'causes', '.one-cause'],
  ...Object.fromEntries(
    ['workers', 'schedules', 'topics', 'streams'].map((name) => [name, [`/${name}`, name, '.empty']]),
  ),
})

export const unit = { name: 'ms until the slowest screen shows data', higherIsBetter: false }
export const defaults = {
  ...{ concurrency: 1, runs: 1, warmUp: false },
  jobs: 1_000_000,
}
export const extra = {
  answer: { name: 'ms for the slowest data request of any screen', higherIsBetter: false },
  ...Object.fromEntries(Object.keys(screensOf({})).map((name) => [name, { name: 'ms', higherIsBetter: false }])),
}

export async function run(options) {
  // Each dead letter would be logged.
  process.env.HOLDFAST_LOG ??= 'error'
  const url = options.store === 'memory' ? `memory:${basename(options.folder).slice(1)}` : options.url
  const hf = await open({ url, keepCompleted: '7d' })
  await fill(hf, options)
  const [{ id }] = (await hf.list({ limit: 1 })).jobs
  const [dead] = (await hf.list({ state: 'dlq', limit: 1 })).jobs
  await hf.close()
  return timeScreens(url, screensOf({ id, cause: causeOfJob(dead).id }))
}

async function timeScreens(url, screens) {
  const browser = await chromium.launch({
    executablePath: execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim(),
  })
  try {
    // Warm up the browser, because its first page also loads fonts and starts processes.
    await (await browser.newPage()).setContent('<p>Holdfast')
    const shown = {}
    let answer = 0
    for (const [name, screen] of Object.entries(screens)) {
      const { shownMs, answerMs } = await timeScreen(browser, url, screen)
      shown[name] = shownMs
      answer = Math.max(answer, answerMs)
    }
    return { value: Math.max(...Object.values(shown)), extra: { answer, ...shown } }
  } finally {
    await browser.close()
  }
}

async function startCommand(url) {
  const server = spawn(process.execPath, [CLI, 'dashboard', '--url', url, '--port', '0'], {
    stdio: ['ignore', 'pipe', 2],
  })
  const ended = once(server, 'exit')
  const [link] = await Promise.race([once(createInterface(server.stdout), 'line'), ended])
  if (typeof link !== 'string') throw new Error('holdfast dashboard printed no link')
  return {
    link,
    stop() {
      server.kill()
      return ended
    },
  }
}

async function startHere(url) {
  const hf = await open({ url, keepCompleted: '7d' })
  const server = createServer(dashboard(hf)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return {
    link: `http://127.0.0.1:${server.address().port}/`,
    stop() {
      server.close().closeAllConnections()
      return hf.close()
    },
  }
}

/**
 * Waits up to 5 s for the browser to become idle. A new window uses half a second of CPU to draw its own controls,
 * which must not count as page load time.
 */
async function untilBrowserIdle(browser) {
  const session = await browser.newBrowserCDPSession()
  for (let polls = 0, before = 0; polls < 25; polls += 1) {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo')
    const seconds = processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0)
    if (Math.abs(seconds - before) < 0.025) break
    before = seconds
    await pause(200)
  }
  await session.detach()
}

async function timeScreen(browser, url, [place, route, selector]) {
  const page = await browser.newPage()
  const { link, stop } = await (url.startsWith('memory:') ? startHere : startCommand)(url)
  try {
    // Get the login cookie. This does not query the store.
    await page.request.get(link, { maxRedirects: 0 })
    await page.addInitScript(watch, { selector, route })
    await untilBrowserIdle(browser)
    await page.goto(new URL(place, link).href, { waitUntil: 'commit' })
    return await page.evaluate('firstData')
  } finally {
    await page.close()
    await stop()
  }
}

/** Runs in the page, so that times are measured from the start of its navigation. */
function watch({ selector, route }) {
  globalThis.firstData = new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error(`no ${selector} at ${location.href}`)), 30_000)
    new MutationObserver(async (_, observer) => {
      if (document.querySelector(`main ${selector}`) === null) return
      observer.disconnect()
      await new Promise(requestAnimationFrame)
      // The first task after that frame's layout and paint.
      await scheduler.postTask(() => {}, { priority: 'user-blocking' })
      const shownMs = performance.now()
      new PerformanceObserver((list) => {
        const asked = list.getEntries().find(({ name }) => new URL(name).pathname === `/api/${route}`)
        if (asked !== undefined) resolve({ shownMs, answerMs: asked.duration })
      }).observe({ type: 'resource', buffered: true })
    }).observe(document, { childList: true, subtree: true })
  })
}
