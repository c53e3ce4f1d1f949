// The HTTP API of the page, as a Fetch API handler. The same code works in Hono or Next.js.
import { readFile } from 'node:fs/promises'
import { readPicture } from './drafts.mjs'
import { story } from './pipeline.mjs'

const TOPIC_LENGTH_MAX = 100
const FILES = {
  '/': ['index.html', 'text/html'],
  '/page.js': ['page.js', 'text/javascript'],
  '/page.css': ['page.css', 'text/css'],
}

const refuse = (status, error) => Response.json({ error }, { status })

/**
 * @param {import('holdfast').Holdfast} hf
 * @param {Request} request
 */
export async function route(hf, request) {
  const url = new URL(request.url)
  // This example has no login, so it only keeps other websites out. Check your user's session here.
  const isLocal = ['127.0.0.1', 'localhost'].includes(url.hostname)
  if (!isLocal || (request.headers.get('origin') ?? url.origin) !== url.origin) return refuse(403, 'Access is denied.')

  const action = `${request.method} ${url.pathname}`
  if (Object.hasOwn(FILES, url.pathname)) return serveFile(...FILES[url.pathname])
  if (action === 'POST /start') return start(hf, url.searchParams.get('topic')?.trim())

  const job = await hf.get(url.searchParams.get('id') ?? '')
  if (job?.type !== story.type) return refuse(404, 'This story does not exist.')
  switch (action) {
    case 'GET /tokens':
      return hf.watchResponse(job.id, request)
    case 'GET /status':
      return Response.json(await readStatus(hf, job))
    case 'GET /picture':
      return servePicture(job.id, Number(url.searchParams.get('index')))
    case 'POST /approve':
    case 'POST /reject':
      // Signals with the same key are deduplicated, so only the first decision counts.
      return Response.json(
        await hf.signal(job.id, 'review', { isApproved: action === 'POST /approve' }, { key: 'page' }),
      )
    case 'POST /cancel':
      // This also cancels the unfinished sub-jobs.
      return Response.json(await hf.cancel(job.id))
    default:
      return refuse(404, 'This route does not exist.')
  }
}

async function start(hf, topic) {
  if (!topic || topic.length > TOPIC_LENGTH_MAX)
    return refuse(400, `Enter a topic of 1 to ${TOPIC_LENGTH_MAX} characters.`)
  const { id } = await hf.enqueue(story, { topic })
  return Response.json({ id })
}

/** Everything comes from the store, so the page looks the same after a reload or a restart. */
async function readStatus(hf, job) {
  const [steps, [group], explanation] = await Promise.all([hf.steps(job.id), hf.subJobs(job.id), hf.explain(job.id)])
  const subJobs = await Promise.all((group?.ids ?? []).map((id) => hf.get(id)))
  const cleanUp = explanation?.hookJob && (await hf.get(explanation.hookJob.id))
  return {
    topic: job.input.topic,
    state: job.state,
    steps: Object.fromEntries(steps.map(({ name, outcome }) => [name, outcome])),
    pictures: subJobs.map((subJob) => subJob?.state ?? 'waiting'),
    result: job.output ?? cleanUp?.output,
  }
}

async function servePicture(storyId, index) {
  const picture = await readPicture(storyId, index)
  if (picture === undefined) return refuse(404, 'This picture does not exist.')
  return new Response(picture, { headers: { 'content-type': 'image/bmp' } })
}

async function serveFile(name, type) {
  const headers = { 'content-type': `${type}; charset=utf-8`, 'content-security-policy': "default-src 'self'" }
  return new Response(await readFile(new URL(`./public/${name}`, import.meta.url)), { headers })
}
