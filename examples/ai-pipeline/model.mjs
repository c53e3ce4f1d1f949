// A mock of a model provider. Replace these two functions with calls to a real one.
import { createHash } from 'node:crypto'
import { setTimeout } from 'node:timers/promises'

const TOKEN_MS = Number(process.env.TOKEN_MS ?? 60)

const SCENES = [
  'The map showed nothing past the last lighthouse, so Mira packed a second pencil and sailed on.',
  'On the third night the sea began to glow, and spirals of light turned slowly under the keel.',
  'She found an island where every bay held a smaller island, with smaller bays of its own.',
  'A storm took the mast and the compass. It left her the notebook, which was all that she needed.',
  'An old keeper poured her tea and said that the coast grew longer each time he measured it.',
  'The stars there grew like frost on a window, and she drew them until the pencil was gone.',
]

const hashBytes = (text) => createHash('sha256').update(text).digest()

/** Yields a story of four to six paragraphs, word by word. */
export async function* streamStory(topic, signal) {
  const [first, extra] = hashBytes(topic).map((byte) => byte % 3)
  const paragraphs = [
    `Everyone in the harbour had a theory about ${topic.replaceAll(/\s+/g, ' ')}. Only Mira had a boat.`,
    ...SCENES.slice(first, first + 2 + extra),
    'She came home in spring with no answer, a full notebook, and a much better question.',
  ]
  for (const token of paragraphs.join('\n\n').split(/(?<=\s)(?=\S)/))
    yield await setTimeout(TOKEN_MS, token, { signal })
}

/** Chooses the shape and the colours of a paragraph's picture, as two numbers from 0 to 1. */
export async function planPicture(paragraph, signal) {
  const [shape, hue, latency] = hashBytes(paragraph)
  await setTimeout(TOKEN_MS * (15 + (latency % 20)), undefined, { signal })
  return { shape: shape / 255, hue: hue / 255 }
}
