// Shows one story. Its job id is in the URL, so the page needs no other state to survive a reload.
const POLL_MS = 250
const PICTURE_LABELS = { running: 'Rendering', completed: 'Done', cancelled: 'Cancelled', dlq: 'Failed' }

const id = new URLSearchParams(location.search).get('id')
const element = (name) => document.getElementById(name)
const toUrl = (path, parameters = { id }) => `${path}?${new URLSearchParams(parameters)}`
const isFinished = (state) => ['completed', 'cancelled', 'dlq'].includes(state)

/** Sets plain text, never HTML. Unchanged text is skipped, so that screen readers do not repeat it. */
function setText(target, text) {
  if (target.textContent !== text) target.textContent = text
}

/** Returns the response's JSON, or shows the error and returns undefined. */
async function call(method, path, parameters) {
  try {
    const response = await fetch(toUrl(path, parameters), { method })
    const body = await response.json()
    setText(element('error'), response.ok ? '' : body.error)
    return response.ok ? body : undefined
  } catch {
    setText(element('error'), 'The server is unavailable. The story continues when you start the server again.')
  }
}

/** A new EventSource receives all output from the start. After a lost connection, it continues where it stopped. */
function streamText() {
  const text = element('text')
  const events = new EventSource(toUrl('/tokens'))
  events.addEventListener('attempt', () => text.replaceChildren())
  events.addEventListener('message', ({ data }) => {
    const value = JSON.parse(data)
    if ('token' in value) text.append(value.token)
    else text.replaceChildren(value.text)
  })
  events.addEventListener('end', () => events.close())
}

async function pollStatus() {
  const status = await call('GET', '/status')
  if (status !== undefined) render(status)
  const isFinal = status?.result !== undefined && status.pictures.every(isFinished)
  if (!isFinal) setTimeout(pollStatus, POLL_MS)
}

function render(status) {
  const { topic, state, steps, pictures, result } = status
  if (element('story').hidden) element('topic').value = topic
  element('story').hidden = false
  setText(element('status'), describe(status))
  element('cancel').hidden = isFinished(state)
  for (const name of ['approve', 'reject']) element(name).hidden = isFinished(state) || steps.review !== 'open'

  const stages = [...element('stages').children]
  const current = isFinished(state) ? undefined : stages.find(({ dataset }) => steps[dataset.step] !== 'done')
  for (const stage of stages) {
    stage.classList.toggle('done', steps[stage.dataset.step] === 'done')
    stage.ariaCurrent = stage === current ? 'step' : null
  }
  const isDeleted = isFinished(state) && result?.publishedTo === undefined
  for (const [index, picture] of pictures.entries()) renderPicture(index, picture, isDeleted)
}

function renderPicture(index, state, isDeleted) {
  const list = element('pictures')
  const tile = list.children[index] ?? list.appendChild(document.createElement('li'))
  const label = state === 'completed' && isDeleted ? 'Deleted' : (PICTURE_LABELS[state] ?? 'Waiting')
  if (tile.dataset.label === label) return
  tile.dataset.label = label
  if (label !== 'Done') return tile.replaceChildren(label)
  const picture = { src: toUrl('/picture', { id, index }), alt: `Illustration of paragraph ${index + 1}` }
  tile.replaceChildren(Object.assign(new Image(), picture))
}

function describe({ state, steps, pictures, result }) {
  const files = result?.deletedFiles === 1 ? '1 file' : `${result?.deletedFiles} files`
  const cleanup = result === undefined ? 'is pending' : `deleted the draft and its ${files}`
  if (state === 'cancelled') return `Cancelled. The onCancelled hook ${cleanup}.`
  if (state === 'dlq') return `Failed. The onDead hook ${cleanup}.`
  if (state === 'completed')
    return result.publishedTo ? `Published to ${result.publishedTo}` : `Not approved. The job ${cleanup}.`
  if (steps.review === 'open') return 'Publish this story? The job is suspended until you decide.'
  if (steps.review !== undefined) return 'Finishing…'
  if (pictures.length === 0) return 'The model is writing…'
  return `Illustrating: ${pictures.filter((each) => each === 'completed').length} of ${pictures.length} done`
}

element('start').addEventListener('submit', async (event) => {
  event.preventDefault()
  const started = await call('POST', '/start', { topic: element('topic').value })
  if (started !== undefined) location.assign(toUrl('/', started))
})
for (const name of ['approve', 'reject', 'cancel'])
  element(name).addEventListener('click', () => call('POST', `/${name}`))

if (id !== null) {
  element('dashboard').href = `/dashboard/jobs/${id}`
  streamText()
  await pollStatus()
}
