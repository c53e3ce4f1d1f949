/** A callback has one effect, and its status says whether the job has its body. */
import { defineEntity, handle, handleEntity, inThread, PermanentError } from 'holdfast'
import { callbackHandler } from 'holdfast/callbacks'
import { encryption } from 'holdfast/encryption'
import { expect, it } from 'vitest'
import {
  callbacks,
  jsonRequest,
  post,
  RENDER,
  render,
  runRenders,
  startRender,
  submittedUrl,
} from '../../support/callbacks.ts'
import { retryUntil } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { recordWarnings } from '../../support/warnings.ts'

const PAST_TIMEOUT_MS = 2 * 3_600_000

export function callbackSuite({ harness }: SuiteContext): void {
  it.each(['thread', 'process'] as const)('delivers the body to a handler in a %s', async (isolation) => {
    const hf = await harness().connect({ callbacks })
    await harness().worker(hf, { handlers: [inThread(render, RENDER, { isolation })], concurrency: 1 })
    const job = await hf.enqueue(render, '1h')
    const url = await retryUntil(() => submittedUrl(hf, job.id), 'the URL')
    expect(await post(hf, url, 7)).toBe(200)
    expect(await job.result()).toEqual({ url, body: 7, again: 7 })
  })

  it('cannot be answered by an ordinary signal', async () => {
    const hf = await harness().connect({ callbacks })
    const { id, url, finish } = await startRender(hf)
    const forged = hf.signal(id, `~callback/render/${id.split('/')[1]}`, 'forged')
    await expect(forged).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })
    expect(await post(hf, url, 1)).toBe(200)
    expect(await finish()).toBe(1)
  })

  // Guarantees: M10.
  it('keeps the URL after the secret and the base URL have changed', async () => {
    const { id, url } = await startRender(await harness().connect({ callbacks }))
    const changed = { baseUrl: 'https://new.test', secret: `new ${callbacks.secret}` }
    expect(await post(await harness().connect({ callbacks: changed }), url, 1)).toBe(403)
    expect(await post(await harness().connect({ callbacks, namespace: 'other' }), url, 1)).toBe(403)
    const hf = await harness().connect({ callbacks: { ...changed, secret: [changed.secret, callbacks.secret] } })
    expect(await post(hf, url, 2)).toBe(200)
    await runRenders(hf)
    expect(await hf.result(id)).toMatchObject({ url, body: 2 })
  })

  // Guarantees: M10.
  it('stores an early callback for an entity, and does not show the URL', async () => {
    const hf = await harness().connect({ callbacks })
    const video = defineEntity<null, { encode: null }>('video', { initial: () => null })
    const handler = handleEntity(video, {
      encode: async (_, ctx) => {
        const { url, result } = await ctx.callback('render', { timeout: '1h' })
        return [await ctx.step('submit', () => post(hf, url, 'early')), await result(), await ctx.patched('new')]
      },
    })
    const job = await hf.entity(video, 'a').send('encode', null)
    await hf.runUntilEmpty({ handlers: [handler] })
    expect(await job.result()).toEqual([200, 'early', true])
    expect(JSON.stringify([await hf.steps(job.id), await hf.explain(job.id)])).not.toContain(callbacks.baseUrl)
  })

  // Guarantees: M10.
  it('accepts one of several concurrent bodies, and recognizes it until the job is deleted', async () => {
    const { logger, warnings } = recordWarnings()
    const codec = encryption({ current: 'a', keys: { a: Buffer.from(callbacks.secret) } })
    const hf = await harness().connect({ callbacks, codec, logger })
    const { id, url, finish } = await startRender(hf)
    const bodies = [1, 2, 3, 1, 2, 3]
    const postAll = () => Promise.all(bodies.map((body) => post(hf, url, body)))
    const statuses = await postAll()
    const received = await finish()
    expect(statuses).toEqual(bodies.map((body) => (body === received ? 200 : 409)))
    expect(await postAll()).toEqual(statuses)
    await hf.remove(id)
    expect(await post(hf, url, received)).toBe(410)
    expect(new Set(warnings.map(({ code }) => code))).toEqual(new Set(['CALLBACK_REFUSED']))
    expect(JSON.stringify(warnings)).not.toContain(url.slice(-32))
  })

  // Guarantees: M11.
  it.each(['before', 'while', 'after'])('agrees with the job if a request is stored %s it times out', async (when) => {
    const hf = await harness().connect({ callbacks })
    const { url, finish } = await startRender(hf)
    let finishing: Promise<unknown> | undefined
    const filter = async (): Promise<boolean> => {
      await harness().advance(PAST_TIMEOUT_MS)
      if (when !== 'before') finishing = runRenders(hf)
      if (when === 'after') await finishing
      return true
    }
    const { status } = await callbackHandler(hf, { filter })(jsonRequest(url, 'slow'))
    // On PostgreSQL, the concurrent run skips the job while the request has it locked.
    await finishing
    const body = await finish()
    const isAccepted = when === 'while' ? status === 200 : when === 'before'
    expect([status, body]).toEqual(isAccepted ? [200, 'slow'] : [410, undefined])
    expect(await post(hf, url, 'late')).toBe(410)
  })

  it('refuses a callback whose wait was ended early, while the job continues', async () => {
    const codec = encryption({ current: 'a', keys: { a: Buffer.from(callbacks.secret) } })
    const hf = await harness().connect({ callbacks, codec })
    const { id, url } = await startRender(hf)
    await hf.retryNow(id)
    const handler = handle(render, async (_, ctx) => {
      await (await ctx.callback('render', { timeout: '1h' })).result()
      await ctx.sleep('pause', '1d')
    })
    await hf.runUntilEmpty({ handlers: [handler] })
    expect(await post(hf, url, 1)).toBe(410)
    expect((await hf.steps(id)).slice(-2).map(({ outcome }) => outcome)).toEqual(['timed_out', 'open'])
  })

  it.each([true, false])('continues in a resumed replay (answered before the failure: %s)', async (isEarly) => {
    const hf = await harness().connect({ callbacks })
    const { id, url, finish } = await startRender(hf)
    await (isEarly ? post(hf, url, 1) : hf.retryNow(id))
    await hf.runUntilEmpty({ handlers: [handle(render, () => Promise.reject(new PermanentError('bug')))] })
    expect(await post(hf, url, 1)).toBe(isEarly ? 200 : 503)
    const replay = await hf.replay(id, { resume: true })
    expect([await post(hf, url, 1), await post(hf, url, 2)]).toEqual([200, 409])
    expect(await finish(replay.id)).toBe(1)
  })

  it.each([{ resume: false }, { fromStep: 'submit' }, { fromStep: 'render' }])(
    'gives a replay with %o its own URL',
    async (options) => {
      const hf = await harness().connect({ callbacks })
      const { id, url, finish } = await startRender(hf)
      await hf.cancel(id)
      const replay = await hf.replay(id, options)
      await runRenders(hf)
      expect(await post(hf, url, 'old')).toBe(410)
      expect(await post(hf, await submittedUrl(hf, replay.id), 'new')).toBe(200)
      expect(await finish(replay.id)).toBe('new')
    },
  )

  it('rejects a replay that would wait at a used URL', async () => {
    const hf = await harness().connect({ callbacks })
    const handler = handle(render, async (_, ctx) => {
      const { url, result } = await ctx.callback('render', { timeout: '1h' })
      await ctx.step('submit', () => post(hf, url, 1))
      await ctx.step('notify', () => null)
      return result()
    })
    const { id } = await hf.enqueue(render, '')
    await hf.runUntilEmpty({ handlers: [handler] })
    await expect(hf.replay(id, { fromStep: 'notify' })).rejects.toThrow("Pass fromStep: 'render'")
  })
}
