/** Opens the dashboard in Chromium with its key, and as a user who may only enqueue. */
import { connect, type Holdfast } from 'holdfast'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { printedKey } from '../../support/printed-key.ts'
import { silent } from '../../support/silent.ts'

let hf: Holdfast
let browser: Browser
beforeAll(async () => {
  ;[hf, browser] = await Promise.all([connect('memory:', { logger: silent }), launchChromium()])
})
afterAll(() => Promise.all([hf?.close(), browser?.close()]))

test('the key opens the page, leaves the URL, and is sent only to the mount path', async () => {
  const key = printedKey(() => hf.dashboard())
  const origin = await serve(hf.dashboard({ basePath: '/admin/jobs' }))
  const { id } = await hf.enqueue('greet', null)
  const url = `${origin}/admin/jobs/jobs/${id}`
  const page = await browser.newPage()
  await page.goto(url)
  expect(await page.innerText('body')).toMatch(/needs a key.*authorize/)
  await page.goto(`${url}?key=${key}`)
  expect(page.url()).toBe(url)
  await page.getByRole('button', { name: /^Cancel/ }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel job' }).click()
  await expectEventually(() => hf.get(id)).toMatchObject({ state: 'cancelled' })
  expect(await page.context().cookies(`${origin}/shop`)).toEqual([])
})

test('a user who may only enqueue is told so in place of the page', async () => {
  const page = await browser.newPage()
  await page.goto(await serve(hf.dashboard({ authorize: () => ({ can: ['enqueue'] }) })))
  expect(await page.innerText('body')).toMatch(/^Access denied: a user with only the 'enqueue' permission/)
})
