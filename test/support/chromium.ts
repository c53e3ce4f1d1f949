/** The browser that tests of the dashboard look with. */
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { type Browser, type BrowserContext, chromium } from 'playwright-core'
import { service } from './services.ts'

/** Playwright takes no name from PATH. */
function pathOf(program: string): string {
  const folders = (process.env.PATH ?? '').split(delimiter)
  return folders.map((folder) => join(folder, program)).find(existsSync) ?? program
}

/** Close it at the end. */
export const launchChromium = async (): Promise<Browser> =>
  chromium.launch({
    executablePath: pathOf((await service('chromium')).program),
    // Root, as in containers, has no sandbox; pages of these tests come from the tests themselves.
    args: process.getuid?.() === 0 ? ['--no-sandbox'] : [],
  })

/** Tells of each request that goes anywhere but below `base`, and of each document that comes with a script or a style in it. */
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
