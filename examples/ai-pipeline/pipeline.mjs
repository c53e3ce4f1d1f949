// The jobs: write a story, illustrate each paragraph, wait for approval, and publish.
import { defineJob, handle, inThread } from 'holdfast'
import * as drafts from './drafts.mjs'
import { streamStory } from './model.mjs'

const illustrate = defineJob('story.illustrate', { timeout: '1m' })
const cleanUp = defineJob('story.clean-up')
// Holdfast enqueues `cleanUp` even if the story is cancelled while it is suspended and no handler is running.
export const story = defineJob('story', { onCancelled: cleanUp, onDead: cleanUp })

/** Runs from the top after each suspension or crash. Calls that have finished return their stored results. */
const storyHandler = handle(story, async ({ topic }, ctx) => {
  await ctx.step('create-draft', () => drafts.create(ctx.jobId))

  const text = await ctx.step('write', async ({ signal }) => {
    let written = ''
    for await (const token of streamStory(topic, signal)) {
      written += token
      await ctx.emit({ token })
    }
    return written
  })
  // Viewers reset after a crash, and a finished step does not emit its tokens again. This restores their text.
  await ctx.emit({ text })

  // The model has decided how many sub-jobs there are. This job holds no worker slot while it waits for them.
  const scenes = text.split('\n\n').map((paragraph, index) => ({ storyId: ctx.jobId, index, paragraph }))
  await ctx.invokeMany('illustrate', illustrate, scenes, { concurrency: 2 })

  const review = await ctx.waitFor('review', { timeout: '3d' })
  if (review?.isApproved !== true) return { deletedFiles: await ctx.step('discard', () => drafts.remove(ctx.jobId)) }
  return { publishedTo: await ctx.step('publish', () => drafts.publish(ctx.jobId, text)) }
})

export const handlers = [
  storyHandler,
  // Rendering is CPU-bound. In a thread, it does not delay the web server or the tokens of other stories.
  inThread(illustrate, new URL('./illustrate.mjs', import.meta.url)),
  handle(cleanUp, async ({ id }) => ({ deletedFiles: await drafts.remove(id) })),
]
