/**
 * Plays seeded chats on the plain AI SDK and on Holdfast, whose worker process is killed in every turn. After each turn,
 * the pages, the provider's requests and the effects of tools must be equal. The chats share each kill, because starting
 * a process costs more than a turn.
 */
import { connect } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { PROVIDERS } from '../../../support/ai/provider-server.ts'
import { SDKS } from '../../../support/ai/sdks.ts'
import { eventually, gate } from '../../../support/event.ts'
import { requirePosix } from '../../../support/platform.ts'
import { seeds, usesCommittedSeeds } from '../../../support/seeds.ts'
import { silent } from '../../../support/silent.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { freshPath } from '../../../support/sqlite/support.ts'
import { durableChat } from './durable-chat.ts'
import { plainChat } from './plain-chat.ts'
import { COURSES, OPENINGS, planTurns, type Turn } from './plan.ts'
import { ACROSS_KILL } from './user.ts'
import { startWorkerProcess } from './worker-process.ts'

const CASES = SDKS.flatMap((sdk) => PROVIDERS.map((provider) => ({ sdk, provider })))
const timeout = COURSES.length * ACROSS_KILL.idleMs

test.for(seeds(1))('chats equal the plain SDK although workers are killed (seed %i)', { timeout }, async (seed) => {
  requirePosix('SIGKILL')
  const path = freshPath()
  const hf = await connect(`sqlite:${path}`, { logger: silent })
  onTestFinished(() => hf.close({ deadline: 0 }))
  const worker = await startWorkerProcess(hf, path)
  const random = new SeededRandom(seed)
  const chats = []
  for (const { sdk, provider } of CASES)
    chats.push({
      turns: planTurns(random),
      playPlain: await plainChat(sdk, provider),
      playDurable: await durableChat(sdk, provider, hf, random.fork()),
      actions: new Set<string>(),
    })

  const killPlaces = new Set<string>()
  for (const round of COURSES.keys()) {
    const killed = gate()
    const places: string[] = []
    const awaitKill = (place: string) => {
      places.push(place)
      killPlaces.add(place)
      return killed.passed
    }
    const killAndRestart = async () => {
      await eventually((see) => see(places.length) === CASES.length, 'the kill points', ACROSS_KILL)
      await worker.kill()
      expect(worker.countUncancelledJobs()).toBe(CASES.length)
      killed.open()
      const continued = places.filter((place) => place !== 'stop').length
      await eventually((see) => see(worker.countUncancelledJobs()) === continued, 'the stops')
      await worker.restart()
    }
    const played = chats.map(async ({ turns, playPlain, playDurable, actions }) => {
      const turn = turns[round] as Turn
      for (const action of await playDurable(turn, await playPlain(turn), awaitKill)) actions.add(action)
    })
    await Promise.all([killAndRestart(), ...played])
  }

  for (const { actions } of chats) expect(actions).toEqual(new Set([...OPENINGS, ...COURSES]))
  if (usesCommittedSeeds) expect(killPlaces).toEqual(new Set(['model', 'pay', 'ship', 'other', 'finish', 'stop']))
  expect((await hf.list({ state: 'dlq' })).jobs).toEqual([])
})
