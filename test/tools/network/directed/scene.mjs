// What the directed cases share: their program, and the way they report.
import { Program } from '../hosts/program.mjs'
import { retrying } from '../retrying.mjs'
import { poll, prepared, seconds } from '../wait.mjs'

const APP = new URL('app.mjs', import.meta.url)
export const PRODUCE_MS = 100

/** Holdfast has not done what the case requires. Any other error means that the scene has failed. */
export class Violation extends Error {}

export function expect(isTrue, message) {
  if (!isTrue) throw new Violation(message)
}

/** Returns the first truthy result of `check`. The limits are far below the duration of the fault that they detect. */
export async function expectWithin(limitMs, what, check) {
  const value = await poll(check, limitMs)
  expect(value !== null, `not within ${seconds(limitMs)}: ${what}`)
  return value
}

/** `app.mjs` lists the settings. */
export const startApp = ({ entry, store }, name, settings) =>
  Program.start(name, APP, { entry, url: store.url, poolUrl: store.poolUrl, intervalMs: PRODUCE_MS, ...settings })

/** Resolves with the `id` of the job or with an `error`. The app must not be producing. */
export function enqueue(app, type) {
  const { length } = app.events('answer')
  app.send('enqueue', type)
  return expectWithin(30_000, 'an enqueue settles', () => app.events('answer')[length])
}

export const acceptedBy = (app) => app.events('answer').filter(({ id }) => id !== undefined)

export async function produce(app) {
  app.send('produce')
  await prepared('jobs are accepted', () => acceptedBy(app).length >= 20)
}

export const hasCompleted = (app, id) => app.events('completed').some((job) => job.id === id)

/** Connects from the router, which no fault affects. */
export async function inspect({ entry, store }) {
  const { connect } = await import(entry)
  return retrying(() => connect(store.url))
}

/** Returns the jobs that the app has enqueued, and that the current primary does not have. */
export async function findLost(scene, app) {
  const [hf, accepted] = [await inspect(scene), acceptedBy(app)]
  const stored = await Promise.all(accepted.map(({ id }) => hf.get(id)))
  return accepted.filter((_, index) => stored[index] === null)
}
