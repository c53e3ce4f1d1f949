/** Answers the server approval of a real chat in Chromium. */
import type { DashboardOptions } from 'holdfast'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { expectAccessible } from '../../support/accessibility.ts'
import { chatApp } from '../../support/ai/chat-app.ts'
import { SDKS, toolCall, usingTools } from '../../support/ai/sdks.ts'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { expectEventually } from '../../support/expect-eventually.ts'

let browser: Browser

beforeAll(async () => {
  browser = await launchChromium()
})
afterAll(() => browser?.close())

async function openDenial(note: string, options?: DashboardOptions) {
  const refund = { inputSchema: z.object({ note: z.string() }), execute: vi.fn() }
  const script = usingTools(toolCall('refund', { note }))
  const app = await chatApp(SDKS[0]).start(script, { refund }, { refund: { approver: 'server' } })
  await app.page.sendMessage({ text: 'Hi' })
  const waiting = async () => (await app.hf.list({ waitingFor: 'approval' })).jobs
  await expectEventually(waiting).toMatchObject([{ label: 'Approval request for refund' }])
  const page = await browser.newPage()
  onTestFinished(() => page.close())
  await page.goto(
    `${await serve(app.hf.dashboard({ authorize: () => 'act', ...options }))}/jobs/${(await waiting())[0]?.id}`,
  )
  await page.getByText(/approval request of the chat 'one'.*in this job's input/).waitFor()
  expect(await page.content()).not.toContain('secret')
  await page.getByRole('button', { name: 'Deny…' }).click()
  return { ...app, refund, page, text: await page.getByRole('dialog').innerText() }
}

test('shows the tool, the chat, the arguments and the user, and gives the model the reason for a denial', async () => {
  const { page, text, refund, lastPrompt } = await openDenial('<b>secret</b>')
  expect(text).toMatch(/calling refund.*Chat one.*Arguments.*note: "<b>secret<\/b>".*User.*"ada"/s)
  await expectAccessible(page)
  await page.getByLabel('Reason for the model').fill('Too late')
  await page.getByRole('button', { name: 'Deny call' }).click()
  await expectEventually(lastPrompt).toContain('Too late')
  expect(refund.execute).not.toHaveBeenCalled()
})

test.each<[string, string, DashboardOptions, string]>([
  ['forbidden', 'permission', { authorize: () => ({ can: ['signal'], inputs: false }) }, 'secret'],
  ['redacted', '(private)', { redact: (value, { part }) => (part === 'input' ? '(private)' : value) }, 'secret'],
  ['too large', 'Download as JSON', {}, 'secret'.repeat(50_000)],
])('does not show arguments that are %s', async (_, notice, options, note) => {
  const { text } = await openDenial(note, options)
  expect(text).toContain(notice)
  expect(text).not.toContain('secret')
})
