// How long each screen of the dashboard takes to its first data with --jobs waiting and as many ended, in the Chromium on PATH. For each screen
// `holdfast dashboard` is started anew and the browser has nothing in its cache. The figure is the slowest screen, from the moment its address is opened.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import { fill } from './dashboard-jobs.mjs'
import { open } from './shared.mjs'

const CLI = fileURLToPath(new URL('../../dist/src/cli/main.js', import.meta.url))

/** Where each is, the route that gives its data, and what is drawn of that. */
const screensOf = (id) => ({
  overview: ['/', 'overview', '.figure'],
  lanes: ['/lanes', 'lanes', 'tbody tr'],
  lane: ['/lanes/lane-3', 'lanes/lane-3', '.facts'],
  jobs: ['/jobs', 'jobs', 'tbody tr'],
  completed: ['/jobs?state=completed', 'jobs', 'tbody tr'],
  job: [`/jobs/${id}`, `jobs/${id}`, '.why'],
  dead: ['/dead', 'causes', 'tbody tr'],
  ...Object.fromEntries(
    ['workers', 'schedules', 'topics', 'streams'].map((name) => [name, [`/${name}`, name, '.empty']]),
  ),
})

export const unit = { name: 'ms to the first data of the slowest screen', higherIsBetter: false }
export const defaults = {
  ...{ concurrency: 1, runs: 1, warmUp: false },
  jobs: { sqlite: 1_000_000, redis: 1_000_000, postgres: 1_000_000 },
}
export const extra = {
  answer: { name: 'ms from the request for its data to the answer, of the slowest screen', higherIsBetter: false },
  ...Object.fromEntries(Object.keys(screensOf('')).map((name) => [name, { name: 'ms', higherIsBetter: false }])),
}

export async function run(options) {
  // Each dead letter would be logged.
  process.env.HOLDFAST_LOG ??= 'error'
  const hf = await open({ ...options, keepCompleted: '7d' })
  await fill(hf, options)
  const [{ id }] = (await hf.list({ limit: 1 })).jobs
  await hf.close()
  return timeScreens(options.url, id)
}

async function timeScreens(url, id) {
  const browser = await chromium.launch({
    executablePath: execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim(),
  })
  try {
    const screens = Object.entries(screensOf(id))
    // The first page of a browser pays for its fonts and processes; this one is of no screen.
    await (await browser.newPage()).setContent('<p>Holdfast')
    const shown = {}
    let answer = 0
    for (const [name, screen] of screens) {
      const { shownMs, answerMs } = await timeScreen(browser, url, screen)
      shown[name] = shownMs
      answer = Math.max(answer, answerMs)
    }
    return { value: Math.max(...Object.values(shown)), extra: { answer, ...shown } }
  } finally {
    await browser.close()
  }
}

async function timeScreen(browser, url, [place, route, selector]) {
  const server = spawn(process.execPath, [CLI, 'dashboard', '--url', url, '--port', '0'], {
    stdio: ['ignore', 'pipe', 2],
  })
  const ended = once(server, 'exit')
  const page = await browser.newPage()
  try {
    const [link] = await Promise.race([once(createInterface(server.stdout), 'line'), ended])
    if (typeof link !== 'string') throw new Error('holdfast dashboard printed no link')
    // Takes the cookie, which the command gives without the dashboard.
    await page.request.get(link, { maxRedirects: 0 })
    await page.addInitScript(watch, { selector, route })
    await page.goto(new URL(place, link).href, { waitUntil: 'commit' })
    return await page.evaluate('firstData')
  } finally {
    await page.close()
    server.kill()
    await ended
  }
}

/** Runs in the page, so that the times are its own. */
function watch({ selector, route }) {
  globalThis.firstData = new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error(`no ${selector} at ${location.href}`)), 30_000)
    new MutationObserver(() => {
      if (document.querySelector(`main ${selector}`) === null) return
      const shownMs = performance.now()
      new PerformanceObserver((list) => {
        const asked = list.getEntries().find(({ name }) => new URL(name).pathname === `/api/${route}`)
        if (asked !== undefined) resolve({ shownMs, answerMs: asked.duration })
      }).observe({ type: 'resource', buffered: true })
    }).observe(document, { childList: true, subtree: true })
  })
}
