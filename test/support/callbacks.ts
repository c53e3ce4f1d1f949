/** A job that waits for a callback, and the calls of the service that answers it. */
import { defineJob, type Holdfast, handle } from 'holdfast'
import { callbackHandler } from 'holdfast/callbacks'

export const callbacks = { baseUrl: 'https://app.test/hooks', secret: '0123456789abcdef'.repeat(2) }
export const JSON_HEADERS = { 'content-type': 'application/json' }
export const RENDER = new URL('./handlers/steps/callbacks.mjs', import.meta.url)
export const render = defineJob<string>('render')
export const renderHandler = handle(render, (await import(RENDER.href)).default)

export const runRenders = (hf: Holdfast): Promise<number> => hf.runUntilEmpty({ handlers: [renderHandler] })

export const submittedUrl = async (hf: Holdfast, id: string): Promise<string> =>
  (await hf.steps(id)).find(({ name }) => name === 'submit')?.value as string

/** Runs a job until it is suspended. `finish` resumes it, and returns the body that it has received. */
export async function startRender(hf: Holdfast) {
  const { id } = await hf.enqueue(render, '1h')
  await runRenders(hf)
  const finish = async (jobId = id): Promise<unknown> => {
    await runRenders(hf)
    return (await hf.result<{ body: unknown }>(jobId, { timeout: 0 })).body
  }
  return { id, url: await submittedUrl(hf, id), finish }
}

export const jsonRequest = (url: string, body: unknown): Request =>
  new Request(url, { method: 'POST', headers: JSON_HEADERS, body: JSON.stringify(body) })

export const post = async (hf: Holdfast, url: string, body: unknown): Promise<number> =>
  (await callbackHandler(hf)(jsonRequest(url, body))).status
