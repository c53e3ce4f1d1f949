/** The browser for dashboard tests. */

import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { type Browser, type BrowserContext, chromium, type LaunchOptions, type Page } from 'playwright-core'
import { service } from './servers/services.ts'
import { StartupError } from './startup-error.ts'

/** The limit of every browser step. It is below the test timeout, which would not name the step that hung. */
const STEP_MS = 90_000

/** Playwright does not search PATH. */
function pathOf(program: string): string {
  const folders = (process.env.PATH ?? '').split(delimiter)
  return folders.map((folder) => join(folder, program)).find(existsSync) ?? program
}

export const launchOptions = async (): Promise<LaunchOptions> => ({
  executablePath: pathOf((await service('chromium')).program),
  // The sandbox is unavailable to root, as in containers. The tests only load their own pages.
  args: process.getuid?.() === 0 ? ['--no-sandbox'] : [],
})

/** The caller must close the browser. */
export async function launchChromium(): Promise<Browser> {
  const browser = await chromium.launch(await launchOptions()).catch((error: unknown) => {
    throw new StartupError('Chromium', error)
  })
  // Playwright has no limit for a whole browser. `newPage` also gets its context from this method.
  const newContext = browser.newContext.bind(browser)
  browser.newContext = async (options) => {
    const context = await newContext(options)
    context.setDefaultTimeout(STEP_MS)
    return context
  }
  return browser
}

/** Disables the page's longer timers. Together with `countStalePolls`, it bounds a delay without measuring time. */
export async function dropTimersAbove(page: Page, limitMs: number): Promise<void> {
  await page.addInitScript(`{
    const set = setTimeout
    window.setTimeout = (run, ms, ...args) => (Math.round(ms) > ${limitMs} ? 0 : set(run, ms, ...args))
  }`)
}

/** Counts the polls from now on, before the first whose response contains `text`. A slow machine only lowers the count. */
export async function countStalePolls(page: Page, path: string, text: string): Promise<number> {
  const startedAt = Date.now()
  let count = 0
  await page.waitForResponse(async (response) => {
    if (!new URL(response.url()).pathname.endsWith(path)) return false
    const isFresh = (await response.text()).includes(text)
    if (!isFresh && response.request().timing().startTime >= startedAt) count += 1
    return isFresh
  })
  return count
}

/** Reports requests outside `base`, and documents with inline scripts or styles. */
export function watchRequests(context: BrowserContext, base: string, complain: (text: string) => void): void {
  context.on('request', (request) => {
    if (!`${request.url()}/`.startsWith(`${base}/`)) complain(`asked for ${request.url()}`)
  })
  context.on('response', async (response) => {
    if (response.request().resourceType() !== 'document') return
    const inline = /<style|<script(?![^>]* src=)|\s(?:style|on\w+)=/.exec(await response.text().catch(() => ''))
    if (inline !== null) complain(`${inline[0]} in ${response.url()}`)
  })
}
