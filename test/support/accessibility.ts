/** The accessibility check of the dashboard's screens. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/** Checks both colour schemes, and that the page fits a desktop and a phone. Leaves the page at the phone's width. */
export async function expectAccessible(page: Page): Promise<void> {
  await page.evaluate(AXE)
  for (const [colorScheme, width] of [
    ['light', 1280],
    ['dark', 1280],
    ['dark', 390],
  ] as const) {
    await page.emulateMedia({ colorScheme })
    await page.setViewportSize({ width, height: 844 })
    const isTooWide = await page.evaluate<boolean>('document.documentElement.scrollWidth > innerWidth')
    const faults = await page.evaluate<
      string[]
    >(`axe.run({ resultTypes: ['violations'] }).then(({ violations }) => violations
      .map(({ id, nodes }) => id + ' ' + nodes.map(({ target }) => target).join(', ')))`)
    expect({ colorScheme, width, isTooWide, faults }).toEqual({ colorScheme, width, isTooWide: false, faults: [] })
  }
}
