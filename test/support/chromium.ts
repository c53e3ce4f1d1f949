/** The browser for dashboard tests. */

import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { type Browser, type BrowserContext, chromium, type LaunchOptions } from 'playwright-core'
import { service } from './servers/services.ts'
import { StartupError } from './startup-error.ts'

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
export const launchChromium = async (): Promise<Browser> =>
  chromium.launch(await launchOptions()).catch((error: unknown) => {
    throw new StartupError('Chromium', error)
  })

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
