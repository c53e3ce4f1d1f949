/**
 * A recovery drill. Orders are charged and then dead-lettered in an outage, while workers are killed. A bulk resume is
 * interrupted and repeated, and payments arrive at every stage. Each order must be charged once and shipped once, and
 * must receive its payment. No other process can open a memory store, so it gets an abort instead of the kills.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as holdfast from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { Child } from '../../support/child.ts'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { retryUntil } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { seed } from '../../support/seeds.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { createShop } from '../../support/shop.mjs'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { UNDER_FAULTS } from '../../support/wait.ts'
import { storesToRun } from './fixed-stores.ts'
import { CHAOS_STORES, clusterStore } from './stores.ts'

const ORDERS = process.env.HOLDFAST_CHAOS_FULL === '1' ? 200 : 80
const NAMESPACE = 'recovery'
const STAGES = ['before', 'outage', 'dead', 'interrupted', 'replaying', 'replayed'] as const
const EFFECTS: Readonly<Record<string, readonly string[]>> = {
  order: ['charge', 'parcel', 'payment'],
  alerted: ['charge', 'alert', 'parcel', 'payment'],
  refunded: ['charge', 'refund', 'charge', 'parcel', 'payment'],
}
const memory = async () => ({ url: 'memory:', stop: async () => {} })

type Recover = (hf: holdfast.Holdfast, hooked: number) => Promise<void>

async function drill(makeStore: typeof memory, recover: Recover): Promise<void> {
  console.log(`seed ${seed}`)
  const random = new SeededRandom(seed)
  const store = await makeStore()
  onTestFinished(() => store.stop())
  const folder = await ServerFolder.make('recovery')
  onTestFinished(() => folder.remove())
  const hf = await holdfast.connect(store.url, { namespace: NAMESPACE, logger: silent })
  onTestFinished(() => hf.close())
  const ledger = join(folder.path, 'ledger')
  const shop = (isDown: boolean) => createShop(holdfast, { ledger, isDown })
  const runUntilKilled = async (options: object): Promise<void> => {
    if (makeStore === memory) return
    const plan = JSON.stringify({ ledger, effects: random.integer(10, ORDERS / 2), ...options })
    const child = new Child('shop-process.mjs', [store.url, NAMESPACE, plan])
    onTestFinished(() => child.kill())
    await child.exited
    expect(child.wasKilled, child.errors).toBe(true)
  }
  const work = async (isDown: boolean, completed: number): Promise<void> => {
    await runUntilKilled({ isDown })
    const worker = await hf.worker(shop(isDown).worker)
    await expectEventually(async () => (await hf.stats('default')).counts, UNDER_FAULTS).toMatchObject({
      dlq: 2 * ORDERS,
      completed,
      queued: 0,
      running: 0,
      scheduled: 0,
    })
    await worker.stop()
  }

  const { orders: definitions } = shop(true)
  const orders = Array.from({ length: ORDERS }, (_, input) => ({ job: definitions[random.integer(0, 2)], input }))
  const stages = orders.map(() => STAGES[random.integer(0, STAGES.length - 1)])
  const hooked = orders.filter(({ job }) => job.type !== 'order').length
  const jobs = await hf.enqueueMany(orders)
  const pay = async (stage: (typeof STAGES)[number]): Promise<void> => {
    for (const [number, { id }] of jobs.entries())
      if (stages[number] === stage) expect(await hf.signal(id, 'paid', number)).not.toBe('already_terminal')
  }

  await pay('before')
  await Promise.all([work(true, hooked), pay('outage')])
  await pay('dead')
  await (makeStore === memory ? abortReplay(hf) : runUntilKilled({ isOperator: true }))
  const { queued } = (await hf.stats()).counts
  expect(queued).toBeGreaterThan(0)
  expect(queued).toBeLessThan(ORDERS - hooked)
  await pay('interrupted')
  await Promise.all([recover(hf, hooked), pay('replaying')])
  await Promise.all([work(false, hooked + 2 * ORDERS), pay('replayed')])
  expect(await hf.replayMany({})).toMatchObject({ done: 0, skipped: 2 * ORDERS, failed: 0 })

  // The services ignore a call that repeats an idempotency key.
  const calls = [...new Set(readFileSync(ledger, 'utf8').split('\n'))].map((line) => line.split(' '))
  const effects = orders.map(({ input }) => calls.flatMap(([number, name]) => (number === String(input) ? name : [])))
  expect(effects).toEqual(orders.map(({ job }) => EFFECTS[job.type]))
}

async function abortReplay(hf: holdfast.Holdfast): Promise<void> {
  const stop = new AbortController()
  // The limit holds the call back until it is aborted.
  await hf.setPolicy('default', { enqueueRate: { limit: 5, per: '1h' } })
  const aborted = expect(hf.replayMany({}, { signal: stop.signal })).rejects.toThrow('abort')
  await retryUntil(async () => (await hf.stats()).counts.queued || undefined, 'the first replays')
  stop.abort()
  await aborted
  await hf.setPolicy('default', { enqueueRate: null })
}

it.each(storesToRun({ memory, ...CHAOS_STORES, cluster: clusterStore }))(
  '%s: a bulk resume charges and ships each order once, and loses no payment',
  (_store, make) =>
    drill(make, async (hf, hooked) => {
      for (const { failed } of await Promise.all([hf.replayMany({}), hf.replayMany({})])) expect(failed).toBe(hooked)
      await hf.replayMany({ type: 'alerted' }, { afterHook: 'resume' })
      await hf.replayMany({ type: 'refunded' }, { afterHook: 'restart' })
    }),
)

it('the same recovery works from the dashboard', () =>
  drill(CHAOS_STORES.sqlite as typeof memory, async (hf, hooked) => {
    const base = await serve(hf.dashboard({ authorize: () => 'act' }))
    const browser = await launchChromium()
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    const replay = async (query: string, afterHook?: string): Promise<number> => {
      await page.goto(`${base}/jobs?state=dlq${query}`)
      await page.getByRole('button', { name: /^All .*as of/ }).click()
      await page.getByRole('button', { name: 'Replay…' }).click()
      const dialog = page.getByRole('dialog')
      expect(await dialog.getByRole('checkbox', { name: /^Resume/ }).isChecked()).toBe(true)
      if (afterHook !== undefined) await dialog.getByRole('combobox', { name: /failure hook/ }).selectOption(afterHook)
      await dialog.getByRole('button', { name: 'Replay' }).click()
      await page.getByRole('heading', { name: /jobs replayed/ }).waitFor()
      return Number(await page.locator('.tally dd').nth(2).innerText())
    }
    expect(await replay('')).toBe(hooked)
    expect(await page.getByText('may have undone its work').count()).toBe(10)
    expect(await replay('&type=alerted', 'resume')).toBe(0)
    expect(await replay('&type=refunded', 'restart')).toBe(0)
  }))
